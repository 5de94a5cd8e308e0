package io.arewealive.core.packages.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.agents.Resource;
import io.arewealive.core.packages.agents.ResourceAction;
import io.arewealive.core.packages.agents.Resources;
import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.packages.rules.ResourceState;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.process.guard.StopSupervisor;
import io.arewealive.exec.Execution;
import io.arewealive.testkit.MarkerAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class ResourceControlIT {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    @TempDir
    private Path home;

    private final ToolPrograms programs = new ToolPrograms(System::nanoTime, InstantSource.system());
    private MarkerAgent agent;
    private PackageToken run;
    private ResourceControl control;

    @BeforeEach
    void define() throws IOException {
        agent = MarkerAgent.in(home);
        run = PackageToken.of(7, 0, Optional.empty(), UUID.randomUUID().toString(), (number, end) -> home.resolve(end));
        use(agent.resources("disk", "db password=\"it's $(touch ran) größer\""));
    }

    @AfterEach
    void close() {
        programs.close();
    }

    @Test
    void startsInOrderAndStopsInReverse() throws Exception {
        assertEquals("Stopped", status(PackageToken.NONE));
        assertTrue(call("start", run).isDone());
        assertEquals("Running", status(run));
        assertTrue(call("stop", run).isDone());

        assertEquals(List.of("start disk", "start db", "stop db", "stop disk"), agent.calls());
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0, Running, Running",
        "0, 7, Running, Stopped",
        "7, 1, Failed, Stopped",
        "0, 190, Running, Degraded",
        "190, 1, Running, Failed",
        "7, 5, NotInstalled, Stopped",
        "6, 0, Running, NotInstalled",
        "5, 1, Failed, NotInstalled",
        "7, 8, Failed, Stopped"
    })
    void translatesExitCodes(int disk, int db, String probe, String monitor) throws Exception {
        agent.on("disk", "monitor", "exit " + disk);
        agent.on("db", "monitor", "exit " + db);

        assertEquals(List.of(probe, monitor), List.of(status(PackageToken.NONE), status(run)));
    }

    @Test
    void namesTheResourceAndItsReasonWithoutThePassword() throws Exception {
        agent.on(
                "db",
                "start",
                "echo \"ocf-exit-reason:refused $OCF_RESKEY_password\" >&2; echo cleaning up >&2; exit 6");

        assertEquals(
                "failed at resource_2 (" + home.resolve("agent") + "), which returned 6 (not configured): refused ***",
                control.describe("start", call("start", run)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo busy; exit 1", "echo busy; exit 0"})
    void leavesTheDiskToAResourceThatIsNotStopped(String stop) throws Exception {
        assertTrue(call("start", run).isDone());
        agent.on("db", "stop", stop);

        String message = control.describe("stop", call("stop", run));

        assertTrue(message.matches("failed: resource_2 .* is not stopped: busy"), message);
        assertTrue(agent.runs("disk", "n1"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void missingProgramPreventsTheStopOnlyAfterItsStart(boolean wasStarted) throws Exception {
        agent.on("db", "start", wasStarted ? "" : "exit 5");
        agent.on("db", "stop", "exit 5");
        agent.on("db", "monitor", "exit 5");

        call("start", run);

        assertEquals(!wasStarted, call("stop", run).isDone());
    }

    @Test
    void failedStopOfWhatDoesNotRunIsNoObstacle() throws Exception {
        agent.on("db", "stop", "exit 5");

        assertTrue(call("stop", run).isDone());
        assertEquals(List.of("stop db", "stop disk"), agent.calls());
    }

    @Test
    void passesTheEnvironmentOfTheSpecificationAndKeepsValuesAsText() throws Exception {
        for (String action : List.of("start", "stop", "monitor")) {
            agent.on(
                    "db",
                    action,
                    "echo \"$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_CRM_meta_timeout $OCF_RESKEY_CRM_meta_interval $OCF_RESKEY_password\" >>said");
        }

        status(PackageToken.NONE);
        call("start", run);
        status(run);
        call("stop", run);

        assertLinesMatch(
                Stream.of(
                                "monitor %s 20000 0",
                                "monitor %s 20000 0",
                                "start %s 120000 0",
                                "monitor %s 20000 4000",
                                "stop %s [2-5]... 0",
                                "monitor %s 10000 0")
                        .map(line -> line.formatted("web-agent-2") + Pattern.quote(" it's $(touch ran) größer"))
                        .toList(),
                Files.readAllLines(home.resolve("said")));
    }

    @Test
    void limitInTheFileReplacesThatOfTheAgent() throws Exception {
        use(agent.resources("db") + "start_timeout = 300\n");
        agent.on("db", "start", "echo $OCF_RESKEY_CRM_meta_timeout >said");

        status(PackageToken.NONE);
        call("start", run);

        assertEquals("300000\n", Files.readString(home.resolve("said")));
    }

    @ParameterizedTest
    @CsvSource({"disk, 295", "disk op_stop_timeout=100, 200"})
    void agentIsToldTheTimeThatIsLeftLessAReserve(String disk, long seconds) throws Exception {
        use(agent.resources(disk, "db", "app", "proxy") + "stop_timeout = 300\n");
        agent.on("db", "stop", "echo $OCF_RESKEY_CRM_meta_timeout >said");

        assertTrue(call("stop", run).isDone());

        long told = Long.parseLong(Files.readString(home.resolve("said")).strip());
        assertTrue(told > (seconds - 60) * 1_000 && told <= seconds * 1_000, told + " ms");
    }

    @Test
    void limitOfAResourceComesFirstAndIsNoParameter() throws Exception {
        use(agent.resources("db op_start_timeout=70 op_stop_timeout=80") + "start_timeout = 300\nstop_timeout = 300\n");
        for (String action : List.of("start", "stop")) {
            agent.on("db", action, "echo $OCF_RESKEY_CRM_meta_timeout $OCF_RESKEY_op_stop_timeout >>said");
            call(action, run);
        }

        assertEquals(List.of("70000", "80000"), Files.readAllLines(home.resolve("said")));
    }

    @Test
    void inspectionWarnsOfTimesThatAreTooShort() throws Exception {
        use(agent.resources("disk op_start_timeout=3", "db op_stop_timeout=20"));

        Resource.Inspection found =
                Resources.inspect(control.resources(), Map.of("stop_timeout", "5", "timeout", "4"), programs.exec());

        assertLinesMatch(
                List.of(
                        "resource_1 .*op_start_timeout=3 is too short; set it to at least 12, .*",
                        "stop_timeout=5 is too short, .* at least 24, .*"),
                found.warnings());
        assertEquals(Duration.ofSeconds(60), found.limits().get(ResourceAction.STOP));
    }

    @ParameterizedTest
    @CsvSource({"true, stop db;start disk;start db", "exit 1, stop db"})
    void resourceThatWasStartedByHandIsStoppedBeforeTheStart(String stop, String calls) throws Exception {
        Files.createFile(home.resolve("db.n1"));
        agent.on("db", "stop", stop);

        assertEquals(stop.equals("true"), call("start", run).isDone());
        assertEquals(calls, String.join(";", agent.calls()));
    }

    @Test
    void checkLevelAppliesToRegularMonitors() throws Exception {
        use(agent.resources("db OCF_CHECK_LEVEL=20"));
        agent.on("db", "monitor", "echo level=$OCF_CHECK_LEVEL >>said");

        status(PackageToken.NONE);
        status(run);

        assertEquals(List.of("level=", "level=20"), Files.readAllLines(home.resolve("said")));
        assertEquals(
                List.of(),
                Resources.inspect(control.resources(), Map.of(), programs.exec())
                        .errors());
    }

    @Test
    void inspectionWarnsOfAgentsThatNeedPacemaker() throws Exception {
        use(agent.resources("db rep_mode=sync", "db rep_mode=none") + "resource_3 = "
                + Files.createSymbolicLink(home.resolve("ethmonitor"), home.resolve("agent")) + " name=a\n");

        assertLinesMatch(
                List.of("resource_1 .*Pacemaker.*", "resource_3 .*Pacemaker.*"),
                Resources.inspect(control.resources(), Map.of(), programs.exec())
                        .warnings());
    }

    @Test
    void namesTheResourceThatHangs() throws Exception {
        agent.on("disk", "start", "sleep 600");

        String message =
                control.describe("start", control.call(programs.exec(), "start", run, Duration.ofMillis(200), true));

        assertTrue(message.matches("failed at resource_1 .*, which timed out and was killed.*"), message);
    }

    @Test
    void inspectionComparesParametersAndAddsUpLimits() throws Exception {
        use(agent.resources("disk prot=1", " port=many") + "resource_10 = ocf:none:Missing\n");

        Resource.Inspection found = Resources.inspect(control.resources(), Map.of(), programs.exec());

        assertLinesMatch(
                List.of(
                        "resource_1 .*no parameter prot; use one of name, password, port",
                        "resource_2 .*needs the parameter name.*",
                        "resource_10 .*there is no program .*"),
                found.errors());
        assertLinesMatch(List.of("resource_2 .*port is declared as integer.*"), found.warnings());
        assertEquals(Duration.ofSeconds(80), found.limits().get(ResourceAction.STOP));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resource_1 = Filesystem                       | Filesystem is not an agent
            resource_1 = ocf:a:b x=1 x=2                  | the parameter x twice
            resource_1 = ocf:a:b x=two words              | the text after x is not a parameter
            resource_1 = ocf:a:b x="open                  | the text after ocf:a:b is not a parameter
            resource_1 = systemd:a op_stop_timeout=0      | must be a number of seconds
            resource_1 = systemd:a x=1                    | accepts only the parameters
            resource_1 =                                  | no agent is specified
            resource_1 = systemd:a~Resource_1 = systemd:b | resource_1= more than once
            resource1 = systemd:a~resource_2 = systemd:b  | contains resource1=; number the lines
            resource_1 = systemd:a~fence = True           | this one fences nothing
            resource_1 = systemd:a~stop = true            | keep either the resources or the commands
            """)
    void refusesInvalidLines(String lines, String cause) {
        String message = assertThrows(IOException.class, () -> use(lines.replace('~', '\n')))
                .getMessage();

        assertTrue(message.contains(cause), message);
    }

    @Test
    void missingAgentIsNoFailureOfWhatRuns() throws Exception {
        assertTrue(call("start", run).isDone());
        Files.delete(home.resolve("agent"));

        assertEquals("Degraded", status(run));
    }

    private void use(String text) throws IOException {
        Map<String, String> properties = ControlFile.read(Files.writeString(home.resolve("web.properties"), text))
                .properties();
        control = new ResourceControl(
                ControlScript.find(home, "web", "n1").orElseThrow(),
                new PackageVariables(name -> Optional.ofNullable(properties.get(name))).definition(),
                new HashMap<>());
    }

    private Execution call(String word, PackageToken token) throws InterruptedException {
        return control.call(programs.exec(), word, token, LIMIT, word.equals("start"));
    }

    private String status(PackageToken token) throws InterruptedException {
        ResourceState state = control.status(programs.exec(), token, LIMIT);
        return state.getClass().getSimpleName();
    }

    /** The limit of 1 s stands for the 100 s that a unit advises, and the first call of its stop does not return. */
    @ParameterizedTest
    @CsvSource({
        "'', '', 60, true",
        "'', '', 0, false",
        "op_stop_timeout=1, '', 60, false",
        "'', stop_timeout=1, 60, false"
    })
    void only_a_unit_without_an_explicit_limit_gets_the_extension(
            String parameter, String variable, int seconds, boolean isStopped) throws Exception {
        use("resource_1 = systemd:web " + parameter + "\n" + variable);
        var advice = new Resource.Inspection(Map.of(ResourceAction.STOP, Duration.ofSeconds(1)), List.of(), List.of());
        control.inspected().put(control.resources().get(0), advice);
        Path systemctl = Files.writeString(home.resolve("systemctl"), """
                #!/bin/sh
                case $* in
                  *' stop '*) [ -e asked ] || { touch asked; sleep 60; }; touch stopped ;;
                  show*) if [ -e stopped ]; then echo LoadState=loaded ActiveState=inactive; else echo ActiveState=deactivating; fi ;;
                esac
                """);
        assertTrue(systemctl.toFile().setExecutable(true));
        Files.writeString(run.file(StopSupervisor.EXTENSION), (StopSupervisor.uptime() + seconds * 100L) + "\n");
        var shell = new ProcessBuilder("/bin/sh", "-c", control.stopLine(run)).directory(home.toFile());
        shell.environment().put("PATH", home + ":" + System.getenv("PATH"));

        assertEquals(isStopped, shell.start().waitFor() == 0);
    }
}
