package io.arewealive.core.consensus.step;

import static java.util.Map.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.internal.show.ColumnValues;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StatusCodecTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00.123Z");

    @Test
    void decodesWhatItEncodes() {
        ClusterStatus status = status();

        assertEquals(status, StatusCodec.decode(StatusCodec.encode(status)));
    }

    @Test
    @Tag("slow")
    void invalidDataCausesNothingButWireExceptions() {
        Bytes whole = StatusCodec.encode(status());
        long seed = System.nanoTime();
        var random = new Random(seed);
        for (int i = 0; i < whole.length(); i++) {
            Bytes cut = whole.slice(0, i);
            assertThrows(WireException.class, () -> StatusCodec.decode(cut), "cut at " + i);
        }
        for (int i = 0; i < 5_000; i++) {
            byte[] bytes = whole.slice(0, whole.length()).array().clone();
            for (int n = 0; n <= random.nextInt(4); n++) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                StatusCodec.decode(Bytes.owning(bytes)).summary();
            } catch (WireException e) {
                assertNotNull(e.getMessage()); // rejected, as expected
            } catch (RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    @Test
    void rejectsImpossibleNumberOfRowsWithoutAllocation() {
        byte[] bytes = StatusCodec.encode(status()).array().clone();
        int at = indexOf(
                bytes,
                new byte[] {0, 0, 0, 2, 1, 0, 0, 0, 36}); // the number of nodes, followed by the id of the first one
        for (byte claimed : new byte[] {0x7f, (byte) 0x80, (byte) 0xff}) {
            bytes[at] = claimed;
            assertThrows(WireException.class, () -> StatusCodec.decode(Bytes.owning(bytes)));
        }
        bytes[at] = 0;
        assertEquals(status(), StatusCodec.decode(Bytes.owning(bytes)), "the offset was correct");
    }

    @Test
    void problemOfAnotherVersionHasAnUnknownCode() {
        Map<String, String> earlier = Map.of("severity", "info", "subject", "a", "message", "b", "remedy", "c");
        Problem problem = Problem.COLUMNS.read(ColumnValues.of(earlier));

        assertEquals(ProblemCode.UNKNOWN, problem.code());
        assertEquals(problem, Problem.COLUMNS.with(problem, Map.of("code", "of-a-later-version")));
    }

    @Test
    void rejectsStatusWithoutCluster() {
        var out = new WireWriter(64);
        out.u8(StatusCodec.encode(status()).array()[0]);
        RowCodec.write(out, ClusterStatus.COLUMNS, List.of());
        RowCodec.write(out, NodeStatus.COLUMNS, List.of());
        RowCodec.write(out, Problem.COLUMNS, List.of());

        assertThrows(WireException.class, () -> StatusCodec.decode(out.toBytes()));
    }

    @Test
    void rejectsInvalidMeasurements() {
        byte[] bytes = StatusCodec.encode(status()).array().clone();
        byte[] latency = ByteBuffer.allocate(8).putDouble(0.25).array();
        byte[] none = ByteBuffer.allocate(8).putDouble(Double.NaN).array();
        System.arraycopy(none, 0, bytes, indexOf(bytes, latency), none.length);

        assertThrows(WireException.class, () -> StatusCodec.decode(Bytes.owning(bytes)));
    }

    private static int indexOf(byte[] bytes, byte[] part) {
        for (int i = 0; i + part.length <= bytes.length; i++) {
            if (Arrays.equals(bytes, i, i + part.length, part, 0, part.length)) {
                return i;
            }
        }
        throw new AssertionError("not there");
    }

    private static ClusterStatus status() {
        var unknown = NodeStatus.unknown(
                new NodeId(new UUID(1, 2)), "db-2", "::1", 7801, Lifetime.EPHEMERAL, NOON, "not heard yet");
        var online = NodeStatus.COLUMNS.with(
                unknown,
                Map.ofEntries(
                        entry("name", "db-1"),
                        entry("status", "online"),
                        entry("role", "leader"),
                        entry("version", 7L),
                        entry("lag", 0L),
                        entry("latencyMillis", 0.25),
                        entry("clockOffsetMillis", -1.5),
                        entry("lastSeen", NOON),
                        entry("software", "0.1.0"),
                        entry("maintenance.wholeCluster", false),
                        entry("maintenance.since", NOON),
                        entry("maintenance.until", NOON.plusSeconds(60)),
                        entry("maintenance.author", "operator"),
                        entry("reason", "")));
        return new ClusterStatus(
                "orders",
                NOON,
                "db-1",
                new NodeId(new UUID(1, 1)),
                7,
                new ChangeHash(3, 4),
                true,
                true,
                Optional.of("db-1"),
                5,
                9,
                List.of("db-1"),
                "loopback",
                List.of(online, unknown),
                List.of(new Problem(
                        ProblemCode.NODE_NEVER_HEARD, Severity.WARNING, "db-2", "never heard — ü", "start it")),
                Sections.EMPTY);
    }
}
