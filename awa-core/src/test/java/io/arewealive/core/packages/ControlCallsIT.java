package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.host.ControlScript;
import io.arewealive.core.packages.host.PackageToken;
import io.arewealive.core.packages.rules.CallResult;
import io.arewealive.core.packages.rules.PackageDecision;
import io.arewealive.core.packages.rules.StatusPhase;
import io.arewealive.core.process.ToolPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the exit code of a real control script means in each call. */
@Tag("R16")
@EnabledOnOs(OS.LINUX)
class ControlCallsIT {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @AutoClose
    private final ToolPrograms programs = new ToolPrograms(System::nanoTime, InstantSource.system());

    @AutoClose
    private final Threads threads = new Threads("n1", System::nanoTime);

    @TempDir
    private Path home;

    private ControlScript script(String text) throws IOException {
        Path file = Files.writeString(home.resolve("web"), "#!/bin/sh\n" + text + "\n");
        assertTrue(file.toFile().setExecutable(true));
        return new ControlScript("web", file, "n1", Optional.empty());
    }

    private ControlCalls calls(ControlScript script) {
        return new ControlCalls(
                script,
                new PackageContext(
                        threads,
                        programs.exec(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        Optional.empty(),
                        null,
                        null,
                        null,
                        null,
                        null,
                        null));
    }

    private CallResult.Kind check(ControlScript script) throws InterruptedException {
        var run = PackageToken.of(
                7, 0, Optional.empty(), UUID.randomUUID().toString(), (number, end) -> home.resolve(end));
        return StatusPhase.CHECK
                .resultOf(script.status(programs.exec(), run, LIMIT))
                .kind();
    }

    @ParameterizedTest
    @CsvSource({
        "0, FAILED, IMPAIRED, OK",
        "1, OK, OK, FAILED",
        "2, FAILED, FAILED, IMPAIRED",
        "3, INCONCLUSIVE, FAILED, FAILED",
        "127, IMPAIRED, UNFIT, FAILED"
    })
    void statusIsJudgedByItsPhase(int code, CallResult.Kind probe, CallResult.Kind search, CallResult.Kind check)
            throws Exception {
        ControlScript script = script("exit " + code);
        assertEquals(
                probe,
                calls(script).probe(new PackageDecision.Probe(1, LIMIT, false)).kind());
        assertEquals(
                search,
                calls(script).findStray(new PackageDecision.FindStray(1, LIMIT)).kind());
        assertEquals(check, check(script));
        assertEquals(
                code == 0,
                calls(script).stop(new PackageDecision.StopStray(1, LIMIT)).equals(CallResult.OK));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm", "chmod -x"})
    void scriptThatADeploymentReplacesFailsNoCheck(String change) throws Exception {
        ControlScript script = script(change + " \"$0\"; exit 1");
        assertEquals(CallResult.Kind.IMPAIRED, check(script), "during the call");
        assertEquals(CallResult.Kind.IMPAIRED, check(script), "before the call");
    }

    @ParameterizedTest
    @CsvSource({"n2, false, OK", "n3, false, FAILED", "n2, true, FAILED"})
    void fenceCountsOnlyIfTheRequestedMeansHasSucceeded(String node, boolean byAgent, CallResult.Kind kind)
            throws Exception {
        assertEquals(
                kind,
                calls(script("[ \"$1 $AWA_BEFORE\" = 'fence n2' ]"))
                        .fence(new PackageDecision.Fence(1, node, 7, LIMIT, byAgent))
                        .kind());
    }
}
