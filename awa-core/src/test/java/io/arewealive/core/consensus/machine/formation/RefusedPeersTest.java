package io.arewealive.core.consensus.machine.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.remedy.Wording;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("A20")
@Tag("C11")
class RefusedPeersTest {

    private final RefusedPeers refused = new RefusedPeers();

    @Test
    void logsTheSameCauseFromOneHostOncePerMinute() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            refused.add("10.0.0.1:" + (40_001 + i), "malformed: a packet of " + i + " bytes", at(i * 0.2))
                    .ifPresent(lines::add);
        }

        assertEquals(
                List.of(
                        "refused a message from 10.0.0.1: malformed: a packet of 0 bytes",
                        "refused 300 messages since the last such line, the last one from 10.0.0.1: malformed: a"
                                + " packet of 300 bytes"),
                lines);

        assertEquals(1, problems(at(120)).size());
        assertTrue(problems(at(120)).get(0).message().endsWith("(600 times)"), problems(at(120))::toString);
        assertEquals(List.of(), problems(at(200)));
    }

    @Test
    void logsFloodFromManyHostsOncePerMinute() {
        int lines = 0;
        for (int i = 0; i < 10_000; i++) {
            lines += refused.add("10.0." + i / 250 + "." + i % 250, "keys: no", at(i / 1_000.0))
                            .isPresent()
                    ? 1
                    : 0;
        }

        assertEquals(1, lines);
        assertEquals(17, problems(at(10)).size());
    }

    @Test
    void distinguishesCausesAndProblemsWithKeys() {
        assertTrue(refused.add("10.0.0.1", "keys: its certificate is not trusted by this cluster", at(0))
                .isPresent());
        assertTrue(refused.add("10.0.0.1", "another cluster: x", at(0)).isPresent());
        assertFalse(refused.add("10.0.0.1", "another cluster: y", at(1)).isPresent());

        assertTrue(problems(at(1)).get(0).remedy().contains("cluster.p12"));
        assertTrue(problems(at(1)).get(1).remedy().contains("two clusters have this name"));
    }

    @Test
    void remedyForMissingKeysConcernsThisNode() {
        refused.add("10.0.0.1:7800", "malformed: a packet of 7 bytes", at(0));
        assertEquals(Optional.empty(), refused.mismatch(Wording.COMMANDS));

        refused.add("10.0.0.1:7800", "no keys: it speaks TLS", at(0));

        assertTrue(problems(at(1)).get(1).remedy().contains("awa.security.keystore on this node"));
        assertEquals(
                Optional.of("cannot communicate with 10.0.0.1: no keys: it speaks TLS"),
                refused.mismatch(Wording.COMMANDS).map(Problem::message));
    }

    private List<Problem> problems(long now) {
        List<Problem> found = new ArrayList<>();
        refused.problems(found, Wording.COMMANDS, now, false, true);
        return found;
    }

    private static long at(double seconds) {
        return Duration.ofMillis(Math.round(seconds * 1_000)).toNanos();
    }

    /** The same refusals, as reported by an isolated node with the wrong keys and by a healthy member. */
    @Test
    void onlyIsolatedNodeIsAdvisedToChangeItsKeysOrName() {
        refused.add("10.0.0.1", "keys: its certificate is not trusted by this cluster", at(0));
        refused.add("10.0.0.2", "another name: the cluster there is x, and awa.cluster=y here", at(0));
        List<Problem> alone = new ArrayList<>();
        refused.problems(alone, Wording.COMMANDS, at(1), true, false);

        assertTrue(alone.get(0).remedy().startsWith("copy cluster.p12 and cluster.password to this node"));
        assertTrue(alone.get(1).remedy().startsWith("set awa.cluster on this node"));
        assertTrue(problems(at(1)).get(0).remedy().startsWith("give that node the cluster's cluster.p12"));
        assertTrue(problems(at(1)).get(1).remedy().startsWith("find out what runs there"));
    }
}
