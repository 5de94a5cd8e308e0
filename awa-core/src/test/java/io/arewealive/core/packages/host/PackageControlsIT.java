package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.core.settings.PackageSettings;
import io.arewealive.exec.ExecMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("R16")
@EnabledOnOs(OS.LINUX)
class PackageControlsIT {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"start=true\n", "\\uXYZ"})
    void badControlFileAffectsOnlyItsPackage(String content) throws Exception {
        Files.writeString(directory.resolve("bad.properties"), content);
        Files.writeString(directory.resolve("good.properties"), "start=true\nstop=true\nstatus=false\n");
        try (var threads = new Threads("n1", System::nanoTime);
                var runner = new ProgramRunner(threads, System::nanoTime)) {
            var exec =
                    new NodeExec(threads, new ExecSettings(ExecMode.NONE, List.of()), runner, InstantSource.system());
            var controls = new PackageControls(
                    threads,
                    new PackageSettings(Optional.of(directory), List.of(), Optional.empty(), directory, Duration.ZERO),
                    exec);

            PackageControls.Found bad = controls.find("bad", PackageDefinition.DEFAULT);
            assertEquals(Optional.empty(), bad.control());
            assertTrue(bad.defect().orElseThrow().contains("bad.properties"), bad::toString);
            assertTrue(
                    controls.find("good", PackageDefinition.DEFAULT).control().isPresent());

            PackageDefinition withAddress = PackageVariables.definitionOf(Map.of("ip_1", "192.0.2.50"));
            assertTrue(controls.find("good", withAddress).defect().orElseThrow().contains("awa.packages.networks"));
            assertEquals(PackageControls.Found.NOTHING, controls.find("absent", withAddress));
        }
    }

    @ParameterizedTest
    @CsvSource({"rwxr-xr-x, false, true", "rwxr-xrwx, false, false", "rw-r--r--, false, false", "rwxr-xr-x, true, false"
    })
    void scriptThatAnotherUserCouldReplaceIsNotRun(String mode, boolean isLink, boolean isUsed) throws Exception {
        Path file = Files.writeString(directory.resolve(isLink ? "target" : "web"), "#!/bin/sh\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
        if (isLink) {
            Files.createSymbolicLink(directory.resolve("web"), file);
        }
        try (var threads = new Threads("n1", System::nanoTime);
                var programs = new ToolPrograms(System::nanoTime, InstantSource.system())) {
            var settings =
                    new PackageSettings(Optional.of(directory), List.of(), Optional.empty(), directory, Duration.ZERO);
            PackageControls.Found found =
                    new PackageControls(threads, settings, programs.exec()).find("web", PackageDefinition.DEFAULT);
            assertEquals(isUsed, found.control().isPresent());
            assertEquals(isUsed, found.defect().isEmpty());
        }
    }
}
