package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.PackageStatus;
import io.arewealive.kv.KvValue;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The events of a package that starts on no node. Similar keys that belong to no package are ignored. */
@EnabledOnOs(OS.LINUX)
class PackageEventsIT {

    @TempDir
    Path directory;

    @Test
    @Tag("R17")
    void reportsPackageWithoutNodeOnceAfterHoldTime() throws Exception {
        Path scripts = Files.createDirectories(directory.resolve("packages"));
        Path script = Files.writeString(scripts.resolve("db"), """
                #!/bin/sh
                [ "$1" = start ] || exit 1
                echo no licence >&2
                exit 3
                """);
        assertTrue(script.toFile().setExecutable(true));
        try (var cluster = new TestCluster(directory, Transport.TCP)
                .with("awa.packages", scripts.toString())
                .with("awa.notify.hold", "1s")) {
            Awa a = cluster.startAll(18_420, "a").node("a");
            KvValue definition = PackageRecords.DEFINITIONS.write(PackageDefinition.DEFAULT);
            for (String name :
                    List.of("awa/package/plan", "awa/package/a/b/plan", PackageRecords.DEFINITIONS.key("db"))) {
                awaiting().until(() -> a.keyValue().set(name, definition).isDone());
            }

            awaiting().until(() -> packageEvents(a).size() == 4);

            assertEquals(
                    List.of(
                            "info db is being started on a",
                            "info db is failing on a: its start command ended with exit code 3: no licence",
                            "warning db has failed on a: its start command ended with exit code 3: no licence",
                            "critical no node runs db; last problem: its start command ended with exit code 3: no licence"),
                    packageEvents(a));
            assertEquals(
                    List.of("awa.package package-not-running"),
                    a.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                            .filter(event -> event.severity() == Severity.CRITICAL)
                            .map(event ->
                                    event.type().id() + " " + event.details().get("alert_code"))
                            .toList());
            PackageStatus shown = awaiting() // an event is published a moment before its record
                    .until(
                            () -> a.status().sections().of(Section.PACKAGES).get(0),
                            each -> each.since().isPresent());
            assertEquals("db", shown.name());
        }
    }

    private static List<String> packageEvents(Awa awa) {
        return awa.events().since(EventStream.CLUSTER, 0, 1_000).stream()
                .filter(event -> event.type() == EventType.PACKAGE)
                .map(PackageEventsIT::line)
                .toList();
    }

    private static String line(Event event) {
        return event.severity().word() + " " + event.message();
    }
}
