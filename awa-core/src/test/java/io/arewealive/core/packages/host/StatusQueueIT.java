package io.arewealive.core.packages.host;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.testkit.MarkerAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class StatusQueueIT {
    private static final int SLOTS = 64;
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Duration SHORT = Duration.ofSeconds(5);

    @AutoClose
    private final ToolPrograms programs = new ToolPrograms(System::nanoTime, InstantSource.system());

    @TempDir
    private Path home;

    @Test
    void statusWaitsForASlotBeyondItsTimeoutAndAStopDoesNotWait() throws Exception {
        Path begun = Files.createDirectory(home.resolve("begun"));
        Path release = home.resolve("release");
        ControlScript slow = file(
                "slow",
                "start=true\nstop=true\nstatus=touch " + begun + "/$$; until [ -e " + release
                        + " ]; do sleep 1; done\n");
        ControlScript commands = file("web", "start=true\nstop=exit 0\nstatus=true\n");
        var resources = new ResourceControl(
                file("db", MarkerAgent.in(home).resources("db")), PackageDefinition.DEFAULT, new HashMap<>());
        List<FutureTask<ResourceState>> running = new ArrayList<>();
        for (int count = 0; count < SLOTS; count++) {
            running.add(status(slow, LONG));
        }
        await().atMost(LONG).until(() -> begun.toFile().list().length == SLOTS);

        FutureTask<ResourceState> ofCommands = status(commands, SHORT);
        FutureTask<ResourceState> ofResources = status(resources, SHORT);

        for (PackageControl control : List.<PackageControl>of(commands, resources)) {
            assertTrue(control.call(programs.exec(), "stop", PackageToken.NONE, LONG, false)
                    .isDone());
        }
        await().during(SHORT.plusSeconds(1))
                .atMost(LONG)
                .untilAsserted(() -> assertFalse(ofCommands.isDone() || ofResources.isDone()));
        Files.createFile(release);
        running.add(ofCommands);
        for (FutureTask<ResourceState> each : running) {
            assertInstanceOf(ResourceState.Running.class, each.get(5, TimeUnit.MINUTES));
        }
        assertInstanceOf(ResourceState.Stopped.class, ofResources.get(5, TimeUnit.MINUTES));
    }

    private ControlScript file(String name, String text) throws IOException {
        Files.writeString(home.resolve(name + ControlFile.EXTENSION), text);
        return ControlScript.find(home, name, "n1").orElseThrow();
    }

    private FutureTask<ResourceState> status(PackageControl control, Duration timeout) {
        var task = new FutureTask<ResourceState>(() -> control.status(programs.exec(), PackageToken.NONE, timeout));
        new Thread(task).start();
        return task;
    }
}
