package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.failover.Leadership;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.ReadException;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases of an application whose configuration has cluster-wide settings. */
class ReleaseSettingsIT {

    private static final String AGREED = "awa/release-settings";
    private static final String[] LONG_LEASE = {"awa.lease=15s"};

    private final Instances instances = new Instances();

    @AfterEach
    void close() {
        instances.close();
    }

    @Test
    void changedValueIsAdoptedOnceAllInstancesHaveItAndNeverUndoesAnOperator() {
        Awa first = instances.join("first");
        Awa second = instances.join("second", LONG_LEASE);
        Leadership leadership = second.leadership("import");
        awaitLease(second, 2);
        long token =
                awaiting().until(leadership::token, OptionalLong::isPresent).orElseThrow();

        first.close();
        awaitLease(second, 15);
        assertEquals(OptionalLong.of(token), leadership.token());

        awaitAgreed(second, "15s");
        set(second, "awa.lease", "5s");
        second.close();
        Awa third = instances.join("third", "awa.lease=15000ms", "awa.notify.hold=7s");
        awaitAgreed(third, "7s");
        assertEquals(List.of("5s", "7s"), List.of(shown(third, "awa.lease"), shown(third, "awa.notify.hold")));
    }

    @Test
    void valuesThatDependOnEachOtherAreAdoptedTogether() {
        Awa first = instances.join("first");
        awaitAgreed(first, "");
        first.close();

        Awa second = instances.join(
                "second",
                "awa.liveness.beat=1s",
                "awa.liveness.suspect=4s",
                "awa.lease=20s",
                "awa.events.keep=3d, 5000",
                "awa.kv.max-bytes=8MiB");

        awaitAgreed(second, "4s");
        awaiting()
                .until(() -> second.status().problems().stream()
                        .noneMatch(problem -> problem.code() == ProblemCode.SETTING_OVERRIDDEN));
    }

    @Test
    void withoutAgreedValuesNoStoredOneIsOverwritten() {
        Awa awa = instances.join("upgraded", LONG_LEASE);
        awaitAgreed(awa, "15s");
        set(awa, "awa.lease", "5s");
        awaiting().until(() -> shown(awa, "awa.lease").equals("5s"));

        Awa oneOff = instances.join("one-off");
        awa.keyValue().unset(AGREED).orElseThrow();
        instances.join("other", LONG_LEASE);
        awaitAgreed(awa, "");
        oneOff.close();

        awaitAgreed(awa, "15s");
        assertEquals("5s", shown(awa, "awa.lease"));
    }

    @Test
    void leaseThatAllNodesOfAClusterWithOnlyDefaultsUseIsStoredOnce(@TempDir Path directory) {
        int port = Ports.free();
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(port, "a")) {
            cluster.node("a").close();
            Awa awa = cluster.with("awa.lease", "15s").startAll(port, "a").node("a");
            awa.leadership("import");
            awaitLease(awa, 15);

            awaitAgreed(awa, "15s");
            set(awa, "awa.lease", "");
            awa.close();
            Awa restarted = cluster.startAll(port, "a").node("a");
            restarted.leadership("import");
            awaitLease(restarted, 2);
        }
    }

    @Test
    void clusterWithoutDatabaseAdoptsOnlyTheMinimumOfInstancesAndWarnsOfTheRest(@TempDir Path directory) {
        int port = Ports.free();
        try (var cluster = new TestCluster(directory, Transport.TCP)
                        .withLongLease()
                        .startAll(port, "a");
                var ofProfile = new LogLines("apply it with: awa config set awa.profile fast");
                var ofMinimum = new LogLines("apply it with: awa config set awa.min-instances 2")) {
            cluster.start("b", Ports.free(), false, port);
            cluster.awaitConverged("a", "b");
            cluster.with("awa.min-instances", "2").with("awa.profile", "fast");
            Awa first = restart(cluster, port, "a");
            awaiting().until(() -> ofProfile.count() == 1);
            assertEquals(0, ofMinimum.count(), "the rollout is in progress");
            assertEquals("0", shown(first, "awa.min-instances"));

            Awa second = restart(cluster, port, "b");
            awaiting().until(() -> shown(second, "awa.min-instances").equals("2"));
            awaitAgreed(second, "min-instances");
            assertEquals("default", shown(second, "awa.profile"));

            set(second, "awa.min-instances", "1");
            Awa unchanged = restart(cluster, port, "a");
            awaiting().until(() -> ofProfile.count() >= 3 && ofMinimum.count() >= 2);
            assertEquals("1", shown(unchanged, "awa.min-instances"), "an unchanged value does not undo the operator");

            cluster.with("awa.min-instances", "3");
            restart(cluster, port, "a");
            Awa last = restart(cluster, port, "b");
            awaiting().until(() -> shown(last, "awa.min-instances").equals("3"));
        }
    }

    @Test
    void minimumOfInstancesDoesNotEndTheLeaseThatAllNodesUse(@TempDir Path directory) {
        int port = Ports.free();
        try (var cluster = new TestCluster(directory, Transport.TCP).startAll(port, "a")) {
            Awa awa = restart(cluster.with("awa.lease", "15s").with("awa.min-instances", "2"), port, "a");
            awa.leadership("import");

            awaiting().until(() -> shown(awa, "awa.min-instances").equals("2"));
            awaitLease(awa, 15);
        }
    }

    private static Awa restart(TestCluster cluster, int port, String name) {
        int own = cluster.seen(name, name).port();
        cluster.node(name).close();
        Awa restarted = cluster.start(name, own, own == port, port);
        cluster.awaitConverged(name);
        return restarted;
    }

    /** Waits until the status shows this lease, and the only leadership has it. */
    private static void awaitLease(Awa awa, int seconds) {
        awaiting().untilAsserted(() -> {
            assertEquals(seconds + "s", shown(awa, "awa.lease"));
            assertEquals(
                    List.of(Duration.ofSeconds(seconds)),
                    awa.keyValue().leases().stream().map(KvLease::timeToLive).toList());
        });
    }

    private static void awaitAgreed(Awa awa, String value) {
        awaiting()
                .ignoreException(ReadException.class)
                .until(() -> awa.keyValue()
                        .getText(AGREED)
                        .filter(text -> text.contains(value))
                        .isPresent());
    }

    private static void set(Awa awa, String key, String value) {
        awa.settings()
                .set(awa.settings().newCommandId(), key, value, Duration.ofMinutes(1))
                .orElseThrow();
    }

    private static String shown(Awa awa, String key) {
        return awa.settings().effective().stream()
                .filter(setting -> setting.key().equals(key))
                .findAny()
                .orElseThrow()
                .value();
    }
}
