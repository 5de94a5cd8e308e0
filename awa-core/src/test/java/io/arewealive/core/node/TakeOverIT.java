package io.arewealive.core.node;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.node.LeadingProcess.LeaderReport;
import io.arewealive.core.node.LeadingProcess.Start;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Kills the leader of three services in separate processes repeatedly, {@code -Dtest.takeover.kills=N} times. {@code PackageKillIT} in
 * awa-standalone tests the same with servers in less time.
 */
@Tag("long")
@Timeout(1_800)
class TakeOverIT {

    private static final int KILLS = Integer.getInteger("test.takeover.kills", 2);

    private final BlockingQueue<LeaderReport> reports = new LinkedBlockingQueue<>();
    private final Map<String, LeadingProcess> services = new TreeMap<>();

    @ParameterizedTest
    @CsvSource({"default, false, 18310", "fast, true, 18320"})
    @Tag("C2")
    void anotherServiceTakesOverWhenLeaderIsKilled(String profile, boolean tls, int firstPort, @TempDir Path directory)
            throws Exception {
        Optional<Path> keys =
                tls ? Optional.of(TestKeys.make(directory.resolve("keys")).directory()) : Optional.empty();
        List<Long> millis = new ArrayList<>();
        try {
            start("s0", new Start(directory, keys, profile, firstPort, firstPort));
            LeaderReport leader = next();
            start("s1", new Start(directory, keys, profile, firstPort + 1, firstPort));
            start("s2", new Start(directory, keys, profile, firstPort + 2, firstPort));
            for (int kill = 0; kill < KILLS; kill++) {
                for (LeadingProcess service : services.values()) {
                    service.awaitSettled();
                }
                long killed = services.get(leader.name()).kill();
                LeaderReport next = next();
                millis.add(NANOSECONDS.toMillis(next.nanos() - killed));
                assertNotEquals(leader.name(), next.name());
                assertTrue(next.reasons().contains(leader.name() + " held it: its process ended"), next::reasons);

                int port = firstPort + Integer.parseInt(leader.name().substring(1));
                int joinPort = firstPort + Integer.parseInt(next.name().substring(1));
                start(leader.name(), new Start(directory, keys, profile, port, joinPort));
                leader = next;
            }
        } finally {
            services.values().forEach(LeadingProcess::close);
        }
        Collections.sort(millis);
        System.out.printf(
                "%s%s: another leader after %d ms (median of %d; %s)%n",
                profile, tls ? ", TLS" : "", millis.get(millis.size() / 2), millis.size(), millis);
    }

    private void start(String name, Start start) throws IOException {
        services.put(name, LeadingProcess.start(name, start, reports));
    }

    private LeaderReport next() throws InterruptedException {
        LeaderReport next = reports.poll(2, MINUTES);
        assertNotNull(next, "there is no leader");
        return next;
    }
}
