package io.arewealive.core.packages.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for a unit, with a script in place of {@code systemctl}. {@code testing/system/packaging/resources.sh} uses the real one. */
@EnabledOnOs(OS.LINUX)
class SystemdScriptIT {
    /** A file {@code on-VERB} changes the next call of that verb. Later lines of the state replace earlier ones. */
    private static final String SYSTEMCTL = """
            #!/bin/sh
            [ "$1" != --no-ask-password ] || shift
            echo "$*" >>calls
            if [ -e "on-$1" ]; then mv "on-$1" once; . ./once; fi
            case $1 in
              show) if [ "$2" = --value ]; then echo loaded; cat "${4#LoadState,}" || true; else cat state; fi ;;
              start) echo ActiveState=active >>state ;;
              stop) echo ActiveState=inactive >>state ;;
            esac
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        assertTrue(
                Files.writeString(home.resolve("systemctl"), SYSTEMCTL).toFile().setExecutable(true));
        Files.createSymbolicLink(home.resolve("systemd-run"), home.resolve("systemctl"));
        state("ActiveState=inactive");
    }

    @ParameterizedTest
    @CsvSource({"START, start, inactive, 0", "STOP, stop, active, 7", "MONITOR, show, active, 0"})
    void callWithoutAnAnswerIsRepeated(ResourceAction action, String verb, String before, int after) throws Exception {
        state("ActiveState=" + before);
        on(verb, "echo Connection reset by peer >&2; exit 1");

        assertEquals(0, call(action));
        assertEquals(after, call(ResourceAction.MONITOR));
    }

    @Test
    void failedStartIsNotRepeated() throws Exception {
        on("start", "echo ActiveState=failed InvocationID=1 >>state; exit 1");

        assertEquals(1, call(ResourceAction.START));
    }

    @Test
    void hostWithoutSystemdIsNotAskedAgain() throws Exception {
        on("show", "exit 1");
        on("is-system-running", "echo offline; exit 1");

        assertEquals(5, call(ResourceAction.MONITOR));
    }

    @ParameterizedTest
    @CsvSource({"running, replace", "stopping, ignore-dependencies"})
    void stopBypassesTheOrderOfSystemdOnlyAtAShutdown(String system, String mode) throws Exception {
        on("is-system-running", "echo " + system);

        assertEquals(0, call(ResourceAction.STOP));
        assertTrue(Files.readAllLines(home.resolve("calls")).contains("stop --job-mode=" + mode + " -- web"));
    }

    @Test
    void oneRestartIsReportedOnceAndTheSecondIsAFailure() throws Exception {
        state("ActiveState=inactive NRestarts=5");
        assertEquals(0, call(ResourceAction.START));

        on("show", "echo ActiveState=activating NRestarts=5; exit");
        state("ActiveState=active NRestarts=6");
        assertEquals(OcfCodes.DEGRADED, call(ResourceAction.MONITOR));
        assertEquals(0, call(ResourceAction.MONITOR));

        state("ActiveState=active NRestarts=7");
        assertEquals(1, call(ResourceAction.MONITOR));
    }

    @ParameterizedTest
    @CsvSource({"postgresql, yes, 1", "shop.target, no, 1", "nginx, no, 0"})
    void unitThatProvesNothingIsAWarning(String unit, String remains, int warnings) {
        assertEquals(
                warnings,
                new SystemdUnit(unit, unit, Map.of())
                        .warnings(List.of("RemainAfterExit=" + remains), List.of())
                        .size());
    }

    @ParameterizedTest
    @CsvSource({
        "/usr/bin/docker run --rm --name web nginx, '', 1",
        "/usr/bin/docker --context local container start -a web, '', 1",
        "/usr/bin/docker compose -f /srv/web.yml up, '', 1",
        "/bin/sh -c exec docker-compose up, '', 1",
        "/usr/bin/docker run --name web nginx, /usr/bin/docker rm web, 1",
        "/usr/bin/docker run --name web nginx, /usr/bin/docker rm -f web, 0",
        "/usr/bin/docker compose up, /usr/bin/docker compose down, 0",
        "/usr/bin/dockerd --exec-root run, '', 0",
        "/opt/docker/bin/app run, '', 0"
    })
    void containerThatCanOutliveItsUnitIsAnError(String start, String stopPost, int errors) throws Exception {
        Files.writeString(home.resolve("Triggers,ConsistsOf,BoundBy"), "job.service\n");
        Files.writeString(home.resolve("commands"), """
                ExecStopPost={ path=/usr/bin/docker ; argv[]=/usr/bin/docker kill other ; ignore_errors=no }
                Id=web.service

                ExecStart={ path=/bin/x ; argv[]=%s ; ignore_errors=no ; start_time=[n/a] }
                ExecStopPost={ path=/bin/x ; argv[]=%s ; ignore_errors=yes ; stop_time=[n/a] }
                Id=job.service
                """.formatted(start, stopPost));
        on("show", "cp once on-show; case $* in *ExecStart,ExecStopPost*web*job.service) cat commands; exit ;; esac");

        List<String> found = ContainerUnits.errors(output("inspect").lines().toList());

        assertEquals(errors, found.size(), found::toString);
        assertTrue(found.stream().allMatch(each -> each.startsWith("job.service runs a Docker")), found::toString);
        String remedy = start.contains("compose") ? "=-docker compose down" : "=-docker rm -f NAME";
        assertTrue(found.stream().allMatch(each -> each.contains("ExecStopPost" + remedy)), found::toString);
    }

    @Test
    void restartsOfAnAdoptedUnitCountFromItsFirstCheck() throws Exception {
        state("ActiveState=active NRestarts=5");
        assertEquals(0, call(ResourceAction.MONITOR));

        state("ActiveState=active NRestarts=7");
        assertEquals(1, call(ResourceAction.MONITOR));
    }

    @Test
    void checkWaitsForAUnitThatIsRestartedWithOneThatItRequires() throws Exception {
        state("ActiveState=active Job=");
        on("show", "echo LoadState=loaded ActiveState=inactive Job=17; exit");

        assertEquals(0, call(ResourceAction.MONITOR));
    }

    @ParameterizedTest
    @CsvSource({"5s, 0", "1min 30s, 0", "1min 41s, 1", "10min, 1", "1h, 1", "infinity, 1"})
    void unitThatMayTakeLongerThanAwaWaitsIsAWarning(String time, int warnings) {
        assertEquals(
                warnings,
                SystemdUnit.longLimits(List.of("LoadState=loaded", "TimeoutStopUSec=" + time))
                        .size());
    }

    @Test
    void stopIncludesTheTriggersOfTheUnitAndTheServicesThatBelongToIt() throws Exception {
        Files.writeString(home.resolve("TriggeredBy"), "web.socket own.socket web.timer\n");
        Files.writeString(
                home.resolve("Triggers,ConsistsOf,BoundBy"), "job.service\n\"a\\\\x2db.service\" srv.mount\n\n");

        assertEquals(0, call(ResourceAction.STOP));

        assertEquals(
                List.of(
                        "stop --job-mode=replace -- web.socket",
                        "stop --job-mode=replace -- own.socket",
                        "stop --job-mode=replace -- web.timer",
                        "stop --job-mode=replace -- web",
                        "stop --job-mode=replace -- job.service a\\x2db.service"),
                Files.readAllLines(home.resolve("calls")).stream()
                        .filter(line -> line.startsWith("stop"))
                        .toList());
        on("is-active", "echo inactive; echo deactivating");
        assertEquals(1, call(ResourceAction.MONITOR));
        assertEquals(OcfCodes.NOT_RUNNING, call(ResourceAction.MONITOR));
    }

    @ParameterizedTest
    @CsvSource({"sockets.target, start -- web.socket;start -- web", "'', start -- web"})
    void startRestoresTheTriggersThatRunAfterABoot(String wantedBy, String starts) throws Exception {
        Files.writeString(home.resolve("TriggeredBy"), "web.socket\n");
        Files.writeString(home.resolve("WantedBy,RequiredBy"), wantedBy + "\n");

        assertEquals(0, call(ResourceAction.START));

        assertEquals(
                List.of(starts.split(";", -1)),
                Files.readAllLines(home.resolve("calls")).stream()
                        .filter(line -> line.startsWith("start"))
                        .toList());
    }

    @Test
    void unitWithoutItsOrderAtAShutdownIsDegraded() throws Exception {
        assertTrue(Files.writeString(home.resolve("sed"), "#!/bin/sh\necho awa.service")
                .toFile()
                .setExecutable(true));
        on("--quiet", "cp once on---quiet; exit 1");

        assertEquals(0, call(ResourceAction.START));

        assertEquals(OcfCodes.DEGRADED, call(ResourceAction.MONITOR));
    }

    @Test
    void queryForTheServicesOfAUnitIsRepeated() throws Exception {
        Files.writeString(home.resolve("Triggers,ConsistsOf,BoundBy"), "job.service\n");
        on("stop", "echo 'exit 1' >on-show");

        assertEquals(0, call(ResourceAction.STOP));

        assertTrue(Files.readAllLines(home.resolve("calls")).contains("stop --job-mode=replace -- job.service"));
    }

    @Test
    void stopWaitsForAServiceThatRefusesIt() throws Exception {
        Files.writeString(home.resolve("Triggers,ConsistsOf,BoundBy"), "job.service\n");
        on("stop", "cp once on-stop; [ $4 != job.service ] || exit 4");
        on("show", "if [ $5 = job.service ]; then echo ActiveState=deactivating; exit; fi; cp once on-show");

        assertEquals(0, call(ResourceAction.STOP));

        assertEquals(
                3, // the last query looks for processes that have survived
                Files.readAllLines(home.resolve("calls")).stream()
                        .filter(line -> line.matches("show .* job.service"))
                        .count());
    }

    /** The path of the control group leads out of /sys/fs/cgroup, into the directory of the test. */
    @ParameterizedTest
    @CsvSource({
        "failed, timeout, control-group, 4711, 1",
        "failed, timeout, process, 4711, 1",
        "failed, timeout, none, 4711, 1",
        "failed, timeout, control-group, '', 7",
        "failed, exit-code, control-group, 4711, 1",
        "failed, signal, mixed, 4711, 1",
        "failed, exit-code, control-group, '', 7",
        "failed, signal, process, 4711, 7",
        "failed, exit-code, none, 4711, 7",
        "inactive, success, control-group, 4711, 1",
        "inactive, success, mixed, 4711, 1",
        "inactive, success, control-group, '', 7",
        "inactive, success, process, 4711, 7",
        "inactive, success, none, 4711, 7"
    })
    void remainingProcessesOfAUnitCountUnlessItLeavesThemOnPurpose(
            String active, String result, String killMode, String processes, int code) throws Exception {
        Files.writeString(home.resolve("cgroup.procs"), processes);
        state("ActiveState=" + active + " Result=" + result + " KillMode=" + killMode + " ControlGroup=/../../.."
                + home);

        assertEquals(code, call(ResourceAction.MONITOR));
    }

    @ParameterizedTest
    @CsvSource({"4711, 1", "'', 7"})
    void remainingProcessesOfAnInactiveDependentServiceCount(String processes, int code) throws Exception {
        Files.writeString(home.resolve("cgroup.procs"), processes);
        Files.writeString(home.resolve("Triggers,ConsistsOf,BoundBy"), "job.service\n");
        on("show", "cp once on-show; [ $5 != job.service ] || echo ControlGroup=/../../.." + home);

        assertEquals(code, call(ResourceAction.MONITOR));
    }

    @ParameterizedTest
    @CsvSource({
        "failed, control-group, 4711, web.service",
        "failed, control-group, '', ''",
        "failed, process, 4711, ''",
        "inactive, control-group, 4711, web.service",
        "inactive, process, 4711, ''"
    })
    void killIncludesAStoppedUnitOnlyIfAProcessHasSurvived(
            String active, String killMode, String processes, String killed) throws Exception {
        Files.writeString(home.resolve("cgroup.procs"), processes);
        state("Id=web.service ActiveState=" + active + " KillMode=" + killMode + " ControlGroup=/../../.." + home);

        assertEquals(killed, output("kill").strip());
    }

    @ParameterizedTest
    @CsvSource({"failed, timeout", "failed, exit-code", "inactive, success"})
    void stopWaitsForAProcessThatSystemdHasLeftBehind(String active, String result) throws Exception {
        Files.writeString(home.resolve("cgroup.procs"), "4711");
        state("ActiveState=" + active + " Result=" + result + " KillMode=control-group ControlGroup=/../../.." + home);
        on("stop", "exit 0");
        on("show", "cp once on-show; [ $(grep -c ControlGroup calls) -lt 4 ] || : >cgroup.procs");

        assertEquals(0, call(ResourceAction.STOP));

        assertEquals("", Files.readString(home.resolve("cgroup.procs")));
    }

    @ParameterizedTest
    @CsvSource({
        "ActiveState=inactive ConditionResult=no, 1",
        "ActiveState=inactive Result=exec-condition, 1",
        "ActiveState=active ConditionResult=no, 0"
    })
    void startFailsIfAConditionLeavesTheUnitInactive(String properties, int code) throws Exception {
        on("start", "echo " + properties + " >>state; exit 0");

        assertEquals(code, call(ResourceAction.START));
    }

    @ParameterizedTest
    @CsvSource({
        "deactivating, success, true",
        "active, success, true",
        "failed, timeout, true",
        "inactive, success, false"
    })
    void killIncludesThePartsOfAUnitButSparesOneThatHasStopped(String active, String result, boolean isKilled)
            throws Exception {
        state("Id=web.service ActiveState=" + active + " Result=" + result);
        Files.writeString(home.resolve("Triggers,ConsistsOf,BoundBy"), "job.service\n");
        Files.writeString(home.resolve("systemctl"), SYSTEMCTL.replace("stop) echo", "stop) :"));

        output("kill");

        assertEquals(
                isKilled ? List.of("kill -s KILL -- job.service", "kill -s KILL -- web") : List.of(),
                Files.readAllLines(home.resolve("calls")).stream()
                        .filter(line -> line.startsWith("kill"))
                        .sorted()
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"exit 1, 4, ''", "[ $(grep -c ^kill calls) = 2 ]; exit, 2, web.service"})
    void failedKillIsRepeatedAndReportedOnlyIfItSucceeds(String reaction, int calls, String reported) throws Exception {
        state("Id=web.service ActiveState=deactivating");
        Files.writeString(
                home.resolve("systemctl"), SYSTEMCTL.replace("stop) echo", "kill) " + reaction + ";; stop) :"));

        assertEquals(reported, output("kill").strip());
        assertEquals(
                calls,
                Files.readAllLines(home.resolve("calls")).stream()
                        .filter(line -> line.startsWith("kill"))
                        .count());
    }

    private void state(String properties) throws IOException {
        Files.writeString(home.resolve("state"), "LoadState=loaded " + properties + "\n");
    }

    private void on(String verb, String commands) throws IOException {
        Files.writeString(home.resolve("on-" + verb), commands);
    }

    private int call(ResourceAction action) throws Exception {
        var unit = new SystemdUnit("web", "web", Map.of());
        String line = unit.prelude()
                + unit.command(
                        new Resource.Call(action, Duration.ofMinutes(1), Duration.ofSeconds(4), "n1"), "timeout 60 ");
        var shell = new ProcessBuilder("/bin/sh", "-c", line).directory(home.toFile());
        shell.environment().put("PATH", home + ":" + System.getenv("PATH"));
        shell.environment().put(Resource.FILE_VARIABLE, home.resolve("restarts").toString());
        return shell.start().waitFor();
    }

    @ParameterizedTest
    @CsvSource({
        "deactivating, inactive, no, web.service",
        "inactive, deactivating, no, job.service",
        "inactive, activating, yes, job.service",
        "inactive, active, no, ''",
        "inactive, inactive, yes, ''",
        "active, activating, yes, ''"
    })
    void a_stop_waits_for_what_systemd_is_stopping_or_may_not_stop(
            String own, String part, String refuses, String awaited) throws Exception {
        state("Id=web.service ActiveState=" + own);
        Files.writeString(home.resolve("Triggers,ConsistsOf,BoundBy"), "job.service\n");
        on("show", """
                cp once on-show
                case $3:$5 in
                  RefuseManualStop:*) echo RefuseManualStop=%s; exit ;;
                  *:job.service) echo ActiveState=%s; exit ;;
                esac
                """.formatted(refuses, part));

        assertEquals(awaited, output("stopping").strip());
    }

    @ParameterizedTest
    @CsvSource({
        "'1 web.service stop waiting;2 mid.service stop waiting;3 top.service stop running', top.service",
        "'1 web.service stop waiting;2 other.service stop running;3 mid.service restart running', mid.service",
        "'1 web.service stop waiting;2 other.service stop running', ''",
        "'1 web.service start waiting;2 mid.service stop running', ''"
    })
    void a_queued_stop_waits_for_the_unit_that_must_stop_first(String jobs, String awaited) throws Exception {
        state("Id=web.service ActiveState=active");
        on("list-jobs", "echo '" + jobs.replace(" ", "  ") + "' | tr ';' '\\n'");
        on("show", """
                cp once on-show
                case $4:$6 in
                  LoadState,Before:web.service) echo loaded shutdown.target mid.service; exit ;;
                  LoadState,Before:mid.service) echo loaded top.service; exit ;;
                esac
                """);

        assertEquals(awaited, output("stopping").strip());
    }

    private String output(String action) throws Exception {
        var shell = new ProcessBuilder(SystemdScript.command(action, "web")).directory(home.toFile());
        shell.environment().put("PATH", home + ":" + System.getenv("PATH"));
        return new String(shell.start().getInputStream().readAllBytes(), UTF_8);
    }
}
