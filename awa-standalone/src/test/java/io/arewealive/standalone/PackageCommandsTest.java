package io.arewealive.standalone;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.when;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.kv.Reading;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.Statuses;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageCommandsTest {
    private static final CommandId ID = CommandId.madeAt(0);
    private static final Outcome DONE = new Outcome.Done(ID, 1, false, 1);

    /** More polls than the command makes before it gives up on a package that was started again. */
    private static final int POLLS_OF_A_SLOW_STOP = 60;

    @Test
    void deleteWaitsForANodeThatClaimedTheHaltedPackageLate(@TempDir Path home) {
        PackageStatus halted = Examples.database(PackageState.HALTED, "");
        var awa = new CommandFixture(home);
        awa.servers.withStatus(clusterWith(halted));
        when(awa.servers.nodes.newCommandId()).thenReturn(ID);
        when(awa.servers.packages.change(any(), eq(PackageChange.stop(halted.name())), any()))
                .thenReturn(DONE);
        when(awa.servers.packages.change(any(), eq(PackageChange.delete(halted.name())), any()))
                .thenReturn(new Outcome.Refused(ID, Refusal.INVALID, "it is not stopped yet"), DONE);

        CommandFixture.Run run = awa.run("package", "delete", halted.name());

        assertEquals(0, run.code(), run::err);
    }

    @Test
    @Tag("slow")
    void deleteWaitsForASlowStopWhileTheDesiredStateIsUnreadable(@TempDir Path home) {
        PackageStatus halting = Examples.database(PackageState.HALTING, "");
        var awa = new CommandFixture(home);
        awa.servers.withStatus(clusterWith(halting));
        when(awa.servers.nodes.newCommandId()).thenReturn(ID);
        when(awa.servers.packages.change(any(), any(), any())).thenReturn(DONE);
        var polls = new AtomicInteger();
        when(awa.servers.keyValue.get(any(), any(), any())).then(call -> {
            if (polls.incrementAndGet() == POLLS_OF_A_SLOW_STOP) {
                awa.servers.withStatus(clusterWith(Examples.database(PackageState.HALTED, "")));
            }
            return new Reading.NoLeader<>("this node is overloaded");
        });

        CommandFixture.Run run = awa.run("package", "delete", halting.name());

        assertEquals(0, run.code(), run::err);
    }

    private static ClusterStatus clusterWith(PackageStatus only) {
        return Statuses.cluster(List.of()).with(Section.PACKAGES, List.of(only));
    }
}
