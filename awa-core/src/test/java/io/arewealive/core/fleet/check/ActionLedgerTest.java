package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ledger survives restarts of the node. */
@Tag("G4")
class ActionLedgerTest {

    private static final Instant NOON = Instant.parse("2026-01-02T12:00:00Z");
    private static final Duration COOLDOWN = Duration.ofMinutes(5);

    @TempDir
    Path directory;

    private ActionLedger openLedger() throws IOException {
        return new ActionLedger(Optional.of(directory.resolve("checks"))).read();
    }

    @Test
    void startsRunOnceAndRepeatsActionOnlyAfterCooldown() throws IOException {
        assertTrue(openLedger().recordRun("run-0001", NOON.plus(COOLDOWN), NOON, true));
        assertEquals(Optional.empty(), openLedger().recordAction("web", () -> NOON, COOLDOWN));

        for (int seconds : new int[] {0, 1, 299}) {
            assertFalse(openLedger().recordRun("run-0001", NOON.plus(COOLDOWN), NOON.plusSeconds(seconds), true));
            assertEquals(
                    Optional.of(NOON), openLedger().recordAction("web", () -> NOON.plusSeconds(seconds), COOLDOWN));
        }
        assertEquals(Optional.empty(), openLedger().recordAction("other", () -> NOON, COOLDOWN));
        assertEquals(Optional.empty(), openLedger().recordAction("web", () -> NOON.plus(COOLDOWN), COOLDOWN));
    }

    @Test
    void concurrentRequestsRunActionOnce() throws Exception {
        var clock = new AtomicLong(NOON.toEpochMilli());
        ActionLedger ledger = openLedger();
        var allowed = new AtomicInteger();
        List<Callable<Object>> requests = Collections.nCopies(100, () -> {
            if (ledger.recordAction("web", () -> Instant.ofEpochMilli(clock.incrementAndGet()), COOLDOWN)
                    .isEmpty()) {
                allowed.incrementAndGet();
            }
            return allowed;
        });
        ExecutorService threads = Executors.newFixedThreadPool(16);
        try {
            for (Future<Object> request : threads.invokeAll(requests)) {
                request.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertEquals(1, allowed.get());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 60, 86_400, 4_000_000_000L})
    void clockSetBackDelaysActionByOneCooldown(long seconds) throws IOException {
        ActionLedger ledger = openLedger();
        ledger.recordAction("web", () -> NOON, COOLDOWN);
        Instant before = NOON.minusSeconds(seconds);

        assertEquals(Optional.of(before), ledger.recordAction("web", () -> before, COOLDOWN));
        assertEquals(
                Optional.of(before),
                ledger.recordAction("web", () -> before.plus(COOLDOWN).minusMillis(1), COOLDOWN));
        assertEquals(Optional.empty(), ledger.recordAction("web", () -> before.plus(COOLDOWN), COOLDOWN));
    }

    @Test
    void failedWriteDoesNotBlockNextAttempt() throws IOException {
        Path folder = directory.resolve("later");
        var ledger = new ActionLedger(Optional.of(folder.resolve("checks"))).read();

        assertThrows(IOException.class, () -> ledger.recordAction("web", () -> NOON, COOLDOWN));
        Files.createDirectory(folder);

        assertEquals(Optional.empty(), ledger.recordAction("web", () -> NOON, COOLDOWN));
        assertEquals(Optional.of(NOON), ledger.recordAction("web", () -> NOON.plusSeconds(1), COOLDOWN));
    }

    /** A crash may leave an incomplete last line. The run that it belongs to had not begun yet. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5, 13, 20})
    void acceptsIncompleteLastLine(int missingBytes) throws IOException {
        ActionLedger ledger = openLedger();
        ledger.recordRun("run-0001", NOON.plus(COOLDOWN), NOON, true);
        ledger.recordRun("run-0002", NOON.plus(COOLDOWN), NOON, true);
        String content = Files.readString(directory.resolve("checks"));
        Files.writeString(directory.resolve("checks"), content.substring(0, content.length() - missingBytes));

        assertFalse(openLedger().isDamaged());
        assertFalse(openLedger().recordRun("run-0001", NOON.plus(COOLDOWN), NOON, true));
    }

    @Test
    void detectsDamagedFile() throws IOException {
        openLedger().recordRun("run-0001", NOON.plus(COOLDOWN), NOON, true);
        Path file = directory.resolve("checks");

        Files.write(file, "\u00ff\u0000\u0007\nrun-0002 5\n".getBytes(StandardCharsets.ISO_8859_1));

        assertTrue(openLedger().isDamaged());
    }

    @Test
    void shortCooldownEndsNoLongerOne() throws IOException {
        var ledger = new ActionLedger(Optional.empty());
        assertEquals(Optional.empty(), ledger.recordAction("rare", () -> Instant.EPOCH, Duration.ofHours(1)));
        assertEquals(
                Optional.empty(),
                ledger.recordAction("frequent", () -> Instant.ofEpochSecond(60), Duration.ofSeconds(1)));
        assertEquals(
                Optional.of(Instant.EPOCH),
                ledger.recordAction("rare", () -> Instant.ofEpochSecond(61), Duration.ofHours(1)));
    }
}
