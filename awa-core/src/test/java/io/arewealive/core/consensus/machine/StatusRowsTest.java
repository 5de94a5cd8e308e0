package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeEdit;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The published status of a large cluster reuses the rows that a change does not affect, and shows the same as one that is built completely. */
@Tag("slow")
class StatusRowsTest {

    private static final int SIZE = 20;
    private static final int VIEWER = 3;
    private static final Duration MOMENT = Duration.ofMillis(600);

    private final LargeCluster cluster = new LargeCluster(SIZE, 1);
    private final LocalCluster local = cluster.local;

    /** An event in the cluster. */
    enum Change {
        WRITE(local -> local.client.writeAndWait(5, new KvWrite.Set("key", KvValue.of("value"), 0))),
        KILL(local -> local.kill(11)),
        STOP(local -> local.stop(11)),
        JOIN(local -> local.start(SIZE + 1, false)),
        EDIT(local -> local.client.editAndWait(
                5, new TableEdit.Update(LocalCluster.id(11), NodeEdit.none().withPort(7_000))));

        @SuppressWarnings("ImmutableEnumChecker") // the lambdas have no state
        private final Consumer<LocalCluster> action;

        Change(Consumer<LocalCluster> action) {
            this.action = action;
        }
    }

    @ParameterizedTest
    @EnumSource(Change.class)
    void changeLeavesMostRowsAsTheyAre(Change change) {
        List<NodeStatus> previous = published().nodes();
        local.runUntil(Duration.ofSeconds(7), "all rows are built", () -> countReused(previous) == 0);
        List<NodeStatus> before = published().nodes();

        change.action.accept(local);
        local.run(MOMENT);

        assertTrue(countReused(before) >= SIZE - 7, countReused(before) + " rows are reused");
    }

    @Test
    void publishedRowsEqualCompletelyBuiltOnes() {
        for (Change change : List.of(Change.WRITE, Change.JOIN, Change.EDIT, Change.KILL)) {
            change.action.accept(local);
            assertPublishedIsCurrent(change.name());
        }
        local.client.editAndWait(5, new TableEdit.Delete(LocalCluster.id(11), true));
        assertPublishedIsCurrent("deleted");
        local.stop(12);
        assertPublishedIsCurrent("stopped");
        local.boot(local.host(12));
        assertPublishedIsCurrent("restarted");
        var maintenance = new Command.BeginMaintenance(Optional.empty(), 60_000, "test");
        local.client.await(
                5,
                local.client.request(
                        5,
                        token -> new Input.Submit(
                                token, local.client.newCommandId(5), "operator", maintenance, MOMENT.toNanos())));
        assertPublishedIsCurrent("maintenance");
    }

    /** A request for the status has it built completely. It asks other nodes, too, so the facts that they report are not compared. */
    private void assertPublishedIsCurrent(String after) {
        local.run(MOMENT);
        ClusterStatus published = published();
        long token = local.client.request(VIEWER, each -> new Input.QueryStatus(each, MOMENT.toNanos()));
        local.runUntil(
                Duration.ofSeconds(2),
                "the status",
                () -> local.host(VIEWER).answers.containsKey(token));
        var built = (ClusterStatus)
                Objects.requireNonNull(local.host(VIEWER).answers.get(token));

        assertEquals(describe(built), describe(published), after);
        assertEquals(built.problems(), published.problems(), after);
    }

    private static List<List<Object>> describe(ClusterStatus status) {
        return status.nodes().stream()
                .map(row -> List.<Object>of(
                        row.name(), row.port(), row.state(), row.role(), row.since(), row.reason(), row.maintenance()))
                .toList();
    }

    private ClusterStatus published() {
        return local.host(VIEWER).snapshot().status();
    }

    private long countReused(List<NodeStatus> previous) {
        Set<NodeStatus> same = Collections.newSetFromMap(new IdentityHashMap<>());
        same.addAll(previous);
        return published().nodes().stream().filter(same::contains).count();
    }
}
