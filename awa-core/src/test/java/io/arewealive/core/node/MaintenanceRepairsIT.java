package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.Awa;
import io.arewealive.check.CheckTerms;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.node.NodeId;
import io.arewealive.status.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What an operator has stopped during maintenance stays stopped. The program runs as long as a file exists. */
@EnabledOnOs(OS.LINUX)
class MaintenanceRepairsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    @Test
    void nodeInMaintenanceChecksAndRepairsOnlyAfterwards() {
        Path file = directory.resolve("runs");
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.exec.mode", "shell")
                .startAll(18_613, "a")) {
            Awa a = cluster.node("a");
            begin(cluster, Optional.of(a.id()));
            String checks = "{\"q\":{\"type\":\"file_exists\",\"path\":\"" + file + "\",\"action\":\"touch " + file
                    + "\",\"cooldown\":\"1h\"}}";

            a.command("{level:'checks',command:{action:'schedule',interval:'1s',checks:" + checks + "}}");
            awaiting()
                    .until(() -> Files.exists(file)
                            || a.status().sections().of(Section.CHECKS).stream()
                                    .anyMatch(
                                            check -> check.problem().orElse("").contains("maintenance")));
            assertFalse(Files.exists(file), "the scheduled check has repaired it");

            String run = a.checks().begin(checks, CheckTerms.ALL).id();
            awaiting().until(() -> a.checks().follow(run, 0, TIMEOUT).isComplete());
            assertFalse(Files.exists(file), "the single run has repaired it");

            end(a, Optional.of(a.id()));
            awaiting().until(() -> Files.exists(file));
        }
    }

    @Test
    void delayedActionWaitsForEndOfMaintenanceOfCluster() {
        Path file = directory.resolve("runs");
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.services.web.probe", "command")
                .with("awa.services.web.command", "test -f " + file + " || exit 2")
                .with("awa.services.web.host", "127.0.0.103")
                .with("awa.services.web.retries", "0")
                .with("awa.services.web.start", "touch " + file)
                .startAll(18_615, "a")) {
            Awa a = cluster.node("a");
            awaiting().until(() -> ServicesIT.shown(a, "web").isPresent());
            begin(cluster, Optional.empty());

            a.command("{actions:[{do_level:'services',do_action:'start',do_group:'web',"
                    + "event_type:'services',event_name:'web',event_state:'wrong answer'}]}");
            awaiting()
                    .until(() -> Files.exists(file)
                            || a.status().sections().of(Section.ACTIONS).stream()
                                    .anyMatch(action ->
                                            action.problem().orElse("").contains("maintenance")));
            assertFalse(Files.exists(file));

            end(a, Optional.empty());
            awaiting().until(() -> Files.exists(file));
        }
    }

    private static void begin(TestCluster cluster, Optional<NodeId> node) {
        var maintenance = cluster.node("a").maintenance();
        maintenance
                .begin(maintenance.newCommandId(), node, Duration.ofHours(1), "", TIMEOUT)
                .orElseThrow();
        awaiting().until(() -> cluster.seen("a", "a").maintenance().isPresent());
    }

    private static void end(Awa awa, Optional<NodeId> node) {
        awa.maintenance().end(awa.maintenance().newCommandId(), node, TIMEOUT).orElseThrow();
    }
}
