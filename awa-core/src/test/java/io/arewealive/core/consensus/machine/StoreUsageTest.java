package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The warnings before the limits of the key-value store. */
@Tag("slow")
class StoreUsageTest {
    private final LocalCluster cluster = new LocalCluster(1);

    StoreUsageTest() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(5), 1);
    }

    /** Each value takes 1 % of the limit. */
    @ParameterizedTest
    @CsvSource({"data/, 167700, key-value store", "awa/ballast/, 83820, AWA records"})
    void warnsFrom80PercentUntilBelow75Percent(String directory, int bytes, String subject) {
        IntStream.range(0, 79).forEach(i -> write(new KvWrite.Set(directory + i, KvValue.of(new byte[bytes]), 0)));
        assertEquals(List.of(), warnings());

        IntStream.of(79, 80).forEach(i -> write(new KvWrite.Set(directory + i, KvValue.of(new byte[bytes]), 0)));
        assertEquals(List.of(subject), warnings());

        IntStream.range(0, 5).forEach(i -> write(new KvWrite.Unset(directory + i)));
        assertEquals(List.of(subject), warnings());

        IntStream.of(5, 6).forEach(i -> write(new KvWrite.Unset(directory + i)));
        assertEquals(List.of(), warnings());
    }

    @Test
    void warnsOfManyLeasesUntilTheyExpire() {
        IntStream.range(0, 7_999).forEach(i -> write(new KvWrite.Grant(Duration.ofMinutes(1))));
        assertEquals(List.of(), warnings());

        write(new KvWrite.Grant(Duration.ofMinutes(1)));
        assertEquals(List.of("lease table"), warnings());

        cluster.run(Duration.ofSeconds(70));
        assertEquals(List.of(), warnings());
    }

    private void write(KvWrite write) {
        assertTrue(cluster.client.writeAndWait(1, write).isDone());
    }

    private List<String> warnings() {
        cluster.run(Duration.ofSeconds(2));
        return cluster.host(1).snapshot().status().problems().stream()
                .filter(each -> each.code() == ProblemCode.KV_NEARLY_FULL)
                .map(Problem::subject)
                .toList();
    }
}
