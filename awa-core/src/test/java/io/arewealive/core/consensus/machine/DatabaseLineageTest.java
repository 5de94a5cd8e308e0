package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Data directories that are used with another database, or with a table that was restored or emptied, in virtual time. */
@Tag("slow")
class DatabaseLineageTest {
    private static final Duration SOON = Duration.ofSeconds(4);
    private static final Duration LONG = SimDatabase.TIMEOUT.multipliedBy(4);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase shared = new SimDatabase(cluster, 1);
    private final List<String> written = new ArrayList<>();
    private Lifetime lifetime = Lifetime.EPHEMERAL;

    DatabaseLineageTest() {
        shared.quorum = QuorumSetting.MIXED;
        cluster.useDefaultProfile(4_096);
        cluster.clockMillis = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
        cluster.snapshots = NodeSetup.Snapshots.every(5); // compacted logs cannot be compared entry by entry
    }

    @ParameterizedTest
    @CsvSource({"empty, true", "empty, false", "copy, true", "copy, false"})
    void directoryThatWasContinuedElsewhereStaysOut(String other, boolean isServerRunning) {
        if (other.equals("copy")) {
            cluster.snapshots = NodeSetup.Snapshots.every(1_000);
        }
        form(1);
        cluster.stop(1);
        SimDatabase local = other.equals("copy") ? shared.copy() : shared.another();
        add(2);
        write(2);
        cluster.network.cut(1, 2);
        local.boot(1);
        cluster.settle(LONG, 1);
        experiment(1);
        cluster.stop(1);
        cluster.network.heal();
        long term = status(2).term();
        if (!isServerRunning) {
            cluster.stop(2);
        }
        var rows = Map.copyOf(shared.rows);

        shared.boot(1);
        cluster.run(LONG);

        assertTrue(problems(1).contains("would overwrite writes in this database"), cluster::describe);
        assertTrue(status(1).problems().stream().anyMatch(each -> each.code() == ProblemCode.FOREIGN_CLUSTER));
        assertEquals(rows.keySet(), shared.rows.keySet());
        assertEquals(term, status(2).term());
        assertEquals(written, shared.storedKeys(written));
        assertEquals(List.of(), shared.storedKeys(List.of("experiment0")));
    }

    @ParameterizedTest
    @CsvSource({"1, 5, true", "1, 5, false", "1, 1000, true", "1, 1000, false", "10, 1000, true"})
    void experimentStaysOutAlthoughNobodyWroteInBetween(int databases, int snapshotEntries, boolean stopsCleanly) {
        cluster.snapshots = NodeSetup.Snapshots.every(snapshotEntries);
        form(1);
        if (stopsCleanly) {
            cluster.stop(1);
        } else {
            cluster.kill(1);
        }
        for (int i = 0; i < databases; i++) {
            shared.another().boot(1);
            cluster.settle(LONG, 1);
            experiment(1);
            cluster.stop(1);
        }

        assertStaysOut(1);
        assertTrue(problems(1).contains("delete the rows of awa_discovery"), cluster::describe);
        assertEquals(written, shared.storedKeys(written));
    }

    @Test
    void compactedDirectoryThatWasContinuedWithACopyStaysOut() {
        cluster.snapshots = NodeSetup.Snapshots.every(1_000);
        form(1);
        cluster.stop(1);
        SimDatabase local = shared.copy();
        add(2);
        write(2);
        cluster.stop(2);
        cluster.run(LONG);
        local.boot(1);
        cluster.settle(LONG, 1);
        IntStream.range(0, 5).forEach(i -> experiment(1));
        cluster.run(SOON);
        cluster.snapshots = NodeSetup.Snapshots.every(5);
        restart(1, local);
        cluster.settle(LONG, 1);
        experiment(1);
        cluster.stop(1);

        assertStaysOut(1);
        assertEquals(written, shared.storedKeys(written));
    }

    @Test
    void directoriesOfAMovedClusterStayOutOfThePreviousDatabase() {
        form(1, 2, 3);
        SimDatabase next = shared.another();
        cluster.stop(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(next::boot);
        cluster.settle(LONG, 1, 2, 3);
        experiment(1);
        cluster.stop(1, 2, 3);

        assertStaysOut(1, 2, 3);
    }

    @ParameterizedTest
    @EnumSource
    void abandonedRollingMoveLosesNothing(Lifetime chosen) {
        lifetime = chosen;
        form(1, 2, 3);
        restart(1, shared.another());
        cluster.run(LONG);
        write(3);

        restart(1, shared);

        assertIntact(shared, 1, 2, 3);
    }

    @Test
    void emptyingTheTableLetsARefusedDirectoryIn() {
        directoryThatWasContinuedElsewhereStaysOut("empty", false);

        shared.load(shared.another());

        cluster.settle(LONG, 1);
        assertTrue(has(1, "experiment0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"empty", "copy"})
    void memberThatRestartsWithAnotherDatabaseDoesNotDisplaceRunningInstances(String other) {
        form(1, 2, 3);
        cluster.kill(3);
        SimDatabase local = other.equals("copy") ? shared.copy() : shared.another();
        cluster.network.cut(3, 1);
        cluster.network.cut(3, 2);
        local.boot(3);
        cluster.run(LONG);
        experiment(3);
        write(1);

        cluster.network.heal();
        cluster.run(LONG);

        write(2);
        assertIntact(shared, 1, 2);
        assertEquals(1, status(1).epoch());
        assertFalse(has(1, "experiment0"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void formerMemberOnACopyCannotWriteToTheOriginal(boolean hasLeftCleanly) {
        form(1, 2);
        if (hasLeftCleanly) {
            cluster.stop(2);
        } else {
            cluster.kill(2);
        }
        cluster.run(LONG);

        shared.copy().boot(2);
        cluster.afterStep = (host, effects) -> assertFalse(has(1, "experiment0"));
        for (int i = 0; i < 100; i++) {
            cluster.client.write(
                    2, cluster.client.newCommandId(2), new KvWrite.Set("experiment0", KvValue.of("value"), 0), SOON);
            cluster.run(Duration.ofMillis(100));
        }

        write(1);
        assertIntact(shared, 1);
        assertFalse(has(1, "experiment0"));
    }

    @Test
    void embeddedDatabaseWorksBesideTheRunningCluster() {
        form(1, 2);
        SimDatabase inMemory = shared.another();
        inMemory.isInProcess = true;

        restart(2, inMemory);
        cluster.run(LONG);
        experiment(2);

        write(1);
        assertIntact(shared, 1);
        assertFalse(has(1, "experiment0"));
    }

    @Test
    void movedNodeWaitsWhileItMeetsOtherKeys() {
        form(1, 2);
        cluster.network.cut(1, 2);
        restart(2, shared.another());

        for (int i = 0; i < 10; i++) {
            cluster.post(LocalCluster.id(2), new Input.Refused("127.0.0.1", RefusalCause.KEYS.describe("not trusted")));
            cluster.run(SOON);
        }
        assertTrue(problems(2).contains("probably uses another database"), cluster::describe);
        assertFalse(status(2).quorum());

        cluster.settle(LONG, 2);
    }

    @Test
    void directoryThatWasFilledFromACopyStaysOutAfterANewEpoch() {
        form(1, 2);
        SimDatabase local = shared.copy();
        write(1);
        cluster.join(LocalCluster.node(3, lifetime), false);
        cluster.kill(3);
        cluster.network.cut(3, 1);
        cluster.network.cut(3, 2);
        local.boot(3);
        cluster.settle(LONG, 3);
        assertEquals(2, status(3).epoch());
        experiment(3);
        cluster.stop(3);
        cluster.network.heal();

        shared.boot(3);
        cluster.run(LONG);

        assertTrue(problems(3).contains("would overwrite"), cluster::describe);
        assertIntact(shared, 1, 2);
    }

    @ParameterizedTest
    @EnumSource
    void rollingChangeOfTheUrlAndItsReversalIntoTheEmptiedTableLoseNothing(Lifetime chosen) {
        lifetime = chosen;
        form(1, 2, 3);
        SimDatabase next = shared.another();

        for (int number = 1; number <= 3; number++) {
            write(3);
            restart(number, next);
            cluster.run(LONG);
            assertTrue(number == 3 || problems(1).contains("is not registered in this database"), cluster::describe);
        }
        write(1);
        assertIntact(next, 1, 2, 3);
        assertTrue(cluster.host(1).logLines.toString().contains("copies its data directory into the database"));

        shared.load(shared.another());
        for (int number = 1; number <= 3; number++) {
            write(3);
            restart(number, shared);
            cluster.run(LONG);
        }
        write(1);
        assertIntact(shared, 1, 2, 3);
    }

    @ParameterizedTest
    @EnumSource
    void oneRestartWithThePreviousUrlLosesNothing(Lifetime chosen) {
        lifetime = chosen;
        form(1, 2, 3);
        SimDatabase next = shared.another();
        cluster.stop(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(next::boot);
        cluster.settle(LONG, 1, 2, 3);
        write(1);

        restart(2, shared);
        cluster.run(LONG);
        assertFalse(status(2).quorum(), cluster::describe);
        write(1);
        restart(2, next);

        assertIntact(next, 1, 2, 3);
    }

    @ParameterizedTest
    @CsvSource({
        "1, true, false",
        "1, false, false",
        "3, true, false",
        "3, false, false",
        "1, false, true",
        "3, false, true"
    })
    void directoriesWinOverAnOlderDump(int size, boolean areRunning, boolean isDumpOfEarlierVersion) {
        int[] all = IntStream.rangeClosed(1, size).toArray();
        form(all);
        SimDatabase dump = shared.copy();
        if (isDumpOfEarlierVersion) {
            dump.rows.remove(Lineage.KEY);
        }
        IntStream.of(all).forEach(cluster::kill);
        IntStream.of(all).forEach(shared::boot);
        cluster.settle(LONG, all);
        write(1);

        if (!areRunning) {
            cluster.stop(all);
        }
        shared.load(dump);
        if (!areRunning) {
            IntStream.of(all).forEach(shared::boot);
        }

        assertIntact(shared, all);
    }

    @Test
    void directoriesWinOverADumpFromBeforeTheyRefilledTheTableWhileRunning() {
        form(1, 2, 3);
        SimDatabase dump = shared.copy();
        write(1);
        shared.load(shared.another());
        cluster.run(LONG);
        cluster.stop(1, 2, 3);
        IntStream.of(1, 2, 3).forEach(shared::boot);
        cluster.settle(LONG, 1, 2, 3);
        write(1);
        cluster.stop(1, 2, 3);

        shared.load(dump);
        IntStream.of(1, 2, 3).forEach(shared::boot);

        assertIntact(shared, 1, 2, 3);
    }

    @Test
    void directoryThatStartedOnAnEmptiedTableStaysOutOfAnEarlierDump() {
        form(1);
        SimDatabase dump = shared.copy();
        write(1);
        cluster.stop(1);
        shared.load(shared.another());
        shared.boot(1);
        assertIntact(shared, 1);
        experiment(1);
        cluster.stop(1);

        shared.load(dump);

        assertStaysOut(1);
    }

    @Test
    void directoryWinsOverADumpFromManyRestartsAgo() {
        form(1);
        SimDatabase dump = shared.copy();
        for (int i = 0; i < 12; i++) {
            restart(1, shared);
            cluster.settle(LONG, 1);
            cluster.run(SOON);
            write(1);
        }
        cluster.stop(1);

        shared.load(dump);
        shared.boot(1);

        assertIntact(shared, 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stoppedNodeReturnsToATableThatOthersHaveRefilled(boolean isRefilledByEarlierVersion) {
        lifetime = Lifetime.PERMANENT;
        form(1, 2, 3);
        cluster.stop(3);
        cluster.run(SOON);
        shared.load(shared.another());
        cluster.run(LONG);
        write(1);
        cluster.stop(1, 2);
        if (isRefilledByEarlierVersion) {
            shared.rows.remove(Lineage.KEY);
            cluster.host(1).lineage = Optional.empty();
        }

        IntStream.of(3, 1, 2).forEach(shared::boot);

        assertIntact(shared, 1, 2, 3);
    }

    @Test
    void twoDirectoriesStartOnAnEmptyTableAndOneCrashes() {
        form(1, 2);
        cluster.kill(1);
        cluster.kill(2);
        shared.load(shared.another());
        shared.boot(1);
        shared.boot(2);
        cluster.runUntil(SOON, "a mark", () -> shared.rows.containsKey(Lineage.KEY));
        cluster.kill(1);
        cluster.settle(LONG, 2);
        write(2);

        shared.boot(1);

        assertIntact(shared, 1, 2);
    }

    @Test
    void databaseMayBeEmptyAtEveryStartup() {
        form(1);

        for (int i = 0; i < 12; i++) {
            SimDatabase inMemory = shared.another();
            restart(1, inMemory);
            cluster.settle(LONG, 1);
            write(1);
            assertIntact(inMemory, 1);
        }
    }

    @Test
    void failoverToALaggingReplicaLosesNothing() {
        form(1, 2);
        SimDatabase replica = shared.copy();
        write(1);
        cluster.stop(1, 2);

        replica.boot(1);
        replica.boot(2);

        assertIntact(replica, 1, 2);
    }

    @Test
    void restartedMemberFollowsTheLeaderWithoutReachingTheDatabase() {
        form(1, 2, 3);
        cluster.kill(3);
        shared.disconnect(3);

        shared.boot(3);

        cluster.settle(SOON, 1, 2, 3);
        write(3);
    }

    private void form(int... numbers) {
        IntStream.of(numbers).forEach(this::add);
        cluster.run(SOON);
        write(numbers[0]);
    }

    private void add(int number) {
        cluster.join(LocalCluster.node(number, lifetime), false);
        cluster.settle(LONG, number);
    }

    private void restart(int number, SimDatabase database) {
        cluster.stop(number);
        database.boot(number);
    }

    /** Writes enough to compact the log. */
    private void write(int number) {
        for (int i = 0; i < 12; i++) {
            String key = "key" + written.size();
            set(number, key);
            written.add(key);
        }
    }

    private void experiment(int number) {
        IntStream.range(0, 12).forEach(i -> set(number, "experiment" + i));
    }

    private void set(int number, String key) {
        assertTrue(
                cluster.client
                        .writeAndWait(number, new KvWrite.Set(key, KvValue.of("value"), 0))
                        .isDone(),
                cluster::describe);
    }

    private void assertIntact(SimDatabase database, int... numbers) {
        cluster.run(LONG);
        cluster.settle(SOON, numbers);
        assertEquals(written, database.storedKeys(written), cluster::describe);
        IntStream.of(numbers).forEach(number -> assertTrue(written.stream().allMatch(key -> has(number, key))));
    }

    /** Starts stopped nodes with the shared database, and checks that they leave its table unchanged. */
    private void assertStaysOut(int... numbers) {
        cluster.run(SOON);
        var rows = Map.copyOf(shared.rows);

        IntStream.of(numbers).forEach(shared::boot);
        cluster.run(LONG);

        for (int number : numbers) {
            assertTrue(problems(number).contains("would overwrite writes in this database"), cluster::describe);
        }
        assertEquals(rows, shared.rows);
        assertEquals(List.of(), shared.storedKeys(List.of("experiment0")));
    }

    private boolean has(int number, String key) {
        return cluster.host(number).snapshot().keys().view().find(key).isPresent();
    }

    private String problems(int number) {
        return status(number).problems().toString();
    }

    private ClusterStatus status(int number) {
        return cluster.host(number).snapshot().status();
    }
}
