package io.arewealive.core.packages.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.process.ToolPrograms;
import io.arewealive.testkit.SavedAs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class FenceFileIT {
    @TempDir
    private Path home;

    private final ToolPrograms programs = new ToolPrograms(System::nanoTime, InstantSource.system());

    private final List<String> skipped = new ArrayList<>();

    @AfterEach
    void close() {
        programs.close();
    }

    @ParameterizedTest
    @EnumSource
    void passesParametersOnStandardInput(SavedAs form) throws Exception {
        FenceChain agent = agent(form, "{ echo $#; cat; } >\"$0.input\"", "password='a\\t \"b\" #ü' fence_timeout=90");

        assertEquals(Optional.empty(), agent.fence(programs.exec(), skipped::add));
        assertEquals(
                List.of("0", "action=off", "nodename=db-1", "password=a\\t \"b\" #ü"),
                Files.readAllLines(home.resolve("agent.input")));
    }

    @Test
    void checkNamesAParameterThatTheAgentIgnores() throws Exception {
        String failure = agent(SavedAs.PLAIN, "echo \"Parse error: Ignoring unknown option 'plgu=3'\" >&2", "plgu=3")
                .check(programs.exec(), () -> true)
                .orElseThrow();

        assertTrue(failure.endsWith("has no parameter plgu"), failure);
    }

    @Test
    void endsTheAgentAfterItsOwnLimit() throws Exception {
        String failure = agent(SavedAs.PLAIN, "sleep 600", "fence_timeout=1")
                .fence(programs.exec(), skipped::add)
                .orElseThrow();

        assertTrue(failure.contains("timed out"), failure);
    }

    @Test
    void checkOnlyAsksForTheStatusAndHidesThePassword() throws Exception {
        String failure = agent(SavedAs.PLAIN, "echo $(cat); exit 1", "action=reboot password=hidden")
                .check(programs.exec(), () -> true)
                .orElseThrow();

        assertTrue(failure.endsWith("exit code 1: action=status nodename=db-1 password=***"), failure);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void deviceMayBeOffOnlyIfItsNodeIs(boolean isOnline) throws Exception {
        assertEquals(
                isOnline,
                agent(SavedAs.PLAIN, "exit 2", "")
                        .check(programs.exec(), () -> isOnline)
                        .isPresent());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "db-1 = fence_x action=status",
                "db-1 = fence_x fence_timeout=0",
                "db-1 = fence_x password=very hidden",
                "password=hidden",
                "hidden",
                "db-1 = fence_x password=${file:missing}",
                "db-1 = fence_x password=${file:fence.conf}",
                "db-1 = fence_x\ndb-1/1 = fence_y",
                "db-1 = fence_x\ndb-1 = fence_y"
            })
    void invalidLineAffectsOnlyItsNodeAndIsNotQuoted(String line) throws IOException {
        FenceFile file = FenceFile.read(Files.writeString(home.resolve("fence.conf"), line + "\ndb-2 = fence_x\n"));

        assertEquals(Set.of("db-2"), file.agents().keySet());
        assertTrue(file.describeMissing("db-1").contains("fence.conf, line "), file::toString);
        assertFalse(file.toString().contains("hidden"), file::toString);
    }

    @ParameterizedTest
    @CsvSource({"a, a, 0", "b, a b, 1", "none, a b c, 0"})
    void triesTheDevicesInOrderUntilOneSucceeds(String working, String tried, int failedBefore) throws Exception {
        FenceChain devices = agent(
                SavedAs.PLAIN,
                "eval \"$(cat)\"; echo $plug >>\"$0.$action\"; [ $plug = " + working + " ]",
                "plug=a\ndb-1/3 = " + home.resolve("agent") + " plug=c\ndb-1/2 = " + home.resolve("agent") + " plug=b");

        assertEquals(
                working.equals("none"),
                devices.fence(programs.exec(), skipped::add).isPresent());
        assertEquals(tried, String.join(" ", Files.readAllLines(home.resolve("agent.off"))));
        assertEquals(failedBefore, skipped.size());
        assertTrue(devices.check(programs.exec(), () -> true).isPresent());
        assertEquals(Duration.ofMinutes(3), devices.limit());
    }

    @Test
    void readsThePasswordFromAFileAndHidesIt() throws Exception {
        Files.writeString(home.resolve("ipmi"), "very hidden\n");

        String failure = agent(SavedAs.PLAIN, "grep 'very hidden'; exit 1", "password=${file:ipmi}")
                .fence(programs.exec(), skipped::add)
                .orElseThrow();

        assertTrue(failure.endsWith("password=***"), failure);
    }

    private FenceChain agent(SavedAs form, String commands, String parameters) throws IOException {
        Path program = Files.writeString(home.resolve("agent"), "#!/bin/sh\n" + commands + "\n");
        assertTrue(program.toFile().setExecutable(true));
        return FenceFile.read(
                        form.write(home.resolve("fence.conf"), "db-1 = " + program + " " + parameters + "\n\n# end\n"))
                .find("db-1")
                .orElseThrow();
    }
}
