package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.packages.records.DesiredPackageState;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.rules.PackageFixture;
import io.arewealive.core.packages.rules.PackagesSnapshot;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RejectedException;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PackageOperationsTest {

    private final PackageFixture fixture = new PackageFixture();
    private final KvState store = new KvState();

    @BeforeEach
    void defineDatabase() {
        apply(operations().define("db", Map.of("stop_timeout", "30")));
    }

    @Test
    void moveAndBanUseTheNamesOfNodesAndTheTimeOfTheCluster() {
        String id = fixture.nodes.get("db-2").id().toString();

        apply(operations().change(PackageChange.move("db", id)));
        apply(operations().change(PackageChange.ban("db", "db-3", Duration.ofMinutes(5))));

        assertEquals(
                DesiredPackageState.DEFAULT.movedTo("db-2").banned("db-3", PackageFixture.NOON.plusSeconds(300)),
                PackageRecords.desiredState("db", records()));
    }

    @Test
    void packageOnLostNodeMovesOnlyWithForce() {
        long token = fixture.hold(store, "db", "db-2");
        fixture.setState("db-2", NodeState.OFFLINE);

        assertRejected("it cannot be verified that db is stopped on db-2; ", PackageChange.move("db", "db-3"));

        Change forced = operations().change(PackageChange.move("db", "db-3").forced(true));
        assertEquals(new KvWrite.Revoke(token), forced.writes().get(0), "the lease of the lost node");
    }

    @Test
    void blockedMemberOfAGroupCanBeForcedButNotBound() {
        apply(operations().define("web", Map.of("together", "db", "quorum_loss", "freeze")));
        fixture.hold(store, "web", "db-2");
        fixture.setState("db-2", NodeState.OFFLINE);
        PackageChange move = PackageChange.move("web", "db-3").forced(true);

        apply(operations().change(move));

        assertEquals(DesiredPackageState.DEFAULT, PackageRecords.desiredState("web", records()));
        assertRejected("web must run on the same node as db", move);
    }

    @Test
    void forceIsRejectedWhileTheHolderIsOnline() {
        fixture.hold(store, "db", "db-2");

        assertRejected(
                "db-2 holds the package and is online: ",
                PackageChange.move("db", "db-3").forced(true));
    }

    @Test
    void heldPackageIsDeletedOnlyWithForce() {
        apply(new Change(
                new KvWrite.Grant(Duration.ofSeconds(3)),
                new KvWrite.Set("awa/leadership/package.db", KvValue.of("{}"), KvWrite.NEW_LEASE)));

        assertRejected("package \"db\" is not stopped yet; ", PackageChange.delete("db"));

        apply(operations().change(PackageChange.delete("db").forced(true)));
        assertEquals(List.of(), PackageRecords.names(records()));
    }

    /** The status may be older than the records. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void packageDeletedByAnotherClientIsUnknown(boolean force) {
        apply(operations().change(PackageChange.delete("db")));

        assertRejected(
                "no package is named \"db\"; ", PackageChange.delete("db").forced(force));
    }

    @ParameterizedTest
    @CsvSource({
        "web, 'no package is named \"web\"; '",
        "db, 'no node has the name or id \"db-9\"; '",
    })
    void unknownNamesAreRejected(String name, String message) {
        assertRejected(message, PackageChange.move(name, "db-9"));
    }

    @ParameterizedTest
    @CsvSource({
        "status_interval=many, 'status_interval=many; it must be a number from 0 to 3600'",
        "pace=1, 'pace=, which has been renamed to status_interval; use the new name'",
        "pase=3, 'pase is not a known variable; use one of apart, '",
        "before=db, 'conflicts with other packages: '",
        "scripted=no, 'a package without a control script needs an address in ip'",
        "scripted=perhaps, 'scripted=perhaps; it must be yes or no'",
    })
    void invalidDefinitionsAreRejected(String variable, String message) {
        String[] parts = variable.split("=", -1);

        var thrown = assertThrows(RejectedException.class, () -> operations().define("db", Map.of(parts[0], parts[1])));

        assertEquals(true, String.valueOf(thrown.getMessage()).contains(message), thrown::getMessage);
    }

    @Test
    void packageWithScriptDoesNotBecomeOneOfAddresses() {
        Map<String, String> addresses =
                Map.of("scripted", "no", "ip", "10.0.0.50", "prefix", "24", "nodes", "db-1,db-2");

        assertThrows(RejectedException.class, () -> operations().define("db", addresses));

        apply(operations().define("ip", addresses));
        assertEquals(
                List.of("db-1", "db-2"),
                PackageRecords.definitions(records()).get("ip").nodes());
    }

    private void assertRejected(String message, PackageChange change) {
        var thrown = assertThrows(RejectedException.class, () -> operations().change(change));
        assertEquals(true, String.valueOf(thrown.getMessage()).startsWith(message), thrown::getMessage);
    }

    private RecordSnapshot records() {
        return RecordSnapshot.of(store);
    }

    private PackageOperations operations() {
        PackagesSnapshot snapshot = fixture.snapshot();
        ClusterStatus status = snapshot.status();
        List<PackageStatus> packages = List.copyOf(snapshot.packages().values());
        return new PackageOperations(
                records(), status.with(status.sections().with(Section.PACKAGES, packages)), PackageFixture.NOON);
    }

    private void apply(Change change) {
        store.apply(new KvWrite.All(change.writes()), new WriteContext("test", 0, 10_000, changed -> {}, lease -> {}));
    }
}
