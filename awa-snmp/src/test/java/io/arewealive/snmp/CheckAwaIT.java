package io.arewealive.snmp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.health.HealthState;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.HealthCheckStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Role;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Examples;
import io.arewealive.testkit.Statuses;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the Nagios plugin against real agents. */
@SuppressWarnings("try") // agents only need to be open
@EnabledOnOs(OS.LINUX)
class CheckAwaIT {

    private static final Path PLUGIN =
            Path.of("../awa-standalone/src/dist/bin/check_awa").toAbsolutePath();
    private static final String USER = "-u monitor -a SHA-256 -A auth-secret -x AES -X priv-secret";

    private final int port = UdpPorts.free();
    private final ExampleNode awa = ExampleNode.threeNodes()
            .with("awa.snmp.port", Integer.toString(port))
            .withUser("monitor", "auth-secret", "priv-secret");
    private AutoCloseable agent = () -> {};

    @BeforeEach
    void open() {
        agent = new SnmpExtension().open(awa);
    }

    @AfterEach
    void close() throws Exception {
        agent.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "                              | 2 | AWA CRITICAL - demo: 1 of 3 online, leader web-1; web-2: offline: process ended [node-offline]; start it (seen by web-1)",
                "-w offline=1                  | 1 | AWA WARNING - demo: 1 of 3 online, leader web-1; 1 offline (seen by web-1)",
                "-w offline=2,suspect=1        | 0 | AWA OK - demo: 1 of 3 online, leader web-1 (seen by web-1)",
                "-w unknown=1 -c offline=1     | 2 | AWA CRITICAL - demo: 1 of 3 online, leader web-1; 1 unknown; 1 offline (seen by web-1)",
                "-w offline=5 --min-online 2   | 2 | AWA CRITICAL - demo: 1 of 3 online, leader web-1; fewer than 2 online (seen by web-1)",
                "-w offline=5 --min-online 1   | 0 | AWA OK - demo: 1 of 3 online, leader web-1 (seen by web-1)",
                "--cluster demo -w offline=5   | 0 | AWA OK - demo: 1 of 3 online, leader web-1 (seen by web-1)",
                "--node web-1                  | 0 | AWA OK - demo: web-1 is online (seen by web-1)",
                "--node web-2                  | 2 | AWA CRITICAL - demo: web-2 is offline: process ended (seen by web-1)",
                "--node web-3                  | 1 | AWA WARNING - demo: web-3 is unknown (seen by web-1)",
                "--node web-9                  | 3 | AWA UNKNOWN - web-9 is not in the node table of demo; awa node list shows the names",
                "--package db                  | 1 | AWA WARNING - demo: db is unhealthy on web-2: only a part of it runs (seen by web-1)",
                "--service shop                | 2 | AWA CRITICAL - demo: shop on 10.0.0.47: communication failure: Connection refused (seen by web-1)",
                "--service web                 | 3 | AWA UNKNOWN - no node of demo monitors a service web; awa services status lists the names",
                "--package web                 | 3 | AWA UNKNOWN - there is no package web in demo; awa package status shows the names",
                "-w offline=08                 | 0 | AWA OK - demo: 1 of 3 online, leader web-1 (seen by web-1)",
                "--max-age 0010 -w offline=5   | 0 | AWA OK - demo: 1 of 3 online, leader web-1 (seen by web-1)"
            })
    void reportsStateInExitCodeAndMessage(String options, int exitCode, String line) throws Exception {
        Tool check = check("127.0.0.1:" + port, options == null ? "" : options);

        assertEquals(line, check.out().replaceAll(" \\| .*", "").strip());
        assertEquals(exitCode, check.exitCode());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-w offline=99999999999999999999 | -w offline=99999999999999999999: must be a whole number from 1 to 999999999",
                "-c suspect=1,offline=0          | -c offline=0: must be a whole number from 1 to 999999999",
                "-w offline=1x                   | -w offline=1x: must be a whole number from 1 to 999999999",
                "-w down=1                       | -w down=1: a limit is STATE=N, with suspect, offline, left or unknown",
                "-c offline                      | -c offline: a limit is STATE=N, with suspect, offline, left or unknown",
                "-w ,                            | -w ,: a limit is STATE=N, with suspect, offline, left or unknown",
                "--min-online x                  | --min-online x: must be a whole number from 0 to 999999999",
                "--min-online -1                 | --min-online -1: must be a whole number from 0 to 999999999",
                "--min-online 99999999999999999999 | --min-online 99999999999999999999: must be a whole number from 0 to 999999999",
                "--max-age 9999999999            | --max-age 9999999999: must be a whole number from 0 to 999999999",
                "--max-age 1.5                   | --max-age 1.5: must be a whole number from 0 to 999999999",
                "-t 0                            | -t 0: must be a whole number from 1 to 60",
                "-t 61                           | -t 61: must be a whole number from 1 to 60",
                "-t 99999999999999999999         | -t 99999999999999999999: must be a whole number from 1 to 60",
                "-t 1.2.3                        | -t 1.2.3: must be a whole number from 1 to 60",
                "-p 0                            | -p 0: must be a whole number from 1 to 65535",
                "-p 65536                        | -p 65536: must be a whole number from 1 to 65535",
                "-p 99999999999999999999         | -p 99999999999999999999: must be a whole number from 1 to 65535",
                "-H ,                            | -H ,: names no server; specify a comma-separated list of HOST[:PORT]",
                "-H db-1,db-2:99999              | the port of -H db-2:99999: must be a whole number from 1 to 65535",
                "-H db-1:                        | the port of -H db-1:: must be a whole number from 1 to 65535",
                "-H [::1]:0                      | the port of -H [::1]:0: must be a whole number from 1 to 65535",
                "--quorum bad                    | --quorum bad: must be ok, warning or critical",
                "--conf /nonexistent/awa-snmp    | --conf /nonexistent/awa-snmp: snmp.conf is missing or not readable",
                "--warn                          | unknown option --warn; try check_awa --help",
                "--node a --package b            | --health, --job, --node, --package and --service are a check each; give one of them",
                "-w                              | -w needs a value; try check_awa --help"
            })
    void reportsInvalidUsageAsUnknownInOneLine(String options, String line) throws Exception {
        Tool check = check("127.0.0.1:" + port, options);

        assertEquals("AWA UNKNOWN - " + line + "\n", check.out());
        assertEquals(3, check.exitCode());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "WAITING  | 2 | CRITICAL - demo: no node runs db: no licence",
                "STARTING | 0 | OK - demo: db is being started on web-2",
                "RUNNING  | 0 | OK - demo: db runs on web-2",
                "HALTING  | 0 | OK - demo: db is being stopped on web-2",
                "HALTED   | 0 | OK - demo: db is stopped, as requested",
                "FAILING  | 1 | WARNING - demo: db failed on web-2: no licence",
                "FAILED   | 1 | WARNING - demo: db failed on web-2: no licence",
                "BLOCKED  | 2 | CRITICAL - demo: db cannot be stopped on web-2: no licence"
            })
    @Tag("R14")
    void reportsPackageThatDoesNotRunAsCritical(PackageState state, int exitCode, String line) throws Exception {
        String problem = line.endsWith("no licence") ? "no licence" : "";
        awa.set(Section.PACKAGES, List.of(Examples.database(state, problem)));

        Tool check = check("127.0.0.1:" + port, "--package db");

        String running = state == PackageState.RUNNING ? "1" : "0";
        assertEquals("AWA " + line + " (seen by web-1) | running=" + running + ";;;0;1\n", check.out());
        assertEquals(exitCode, check.exitCode());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ü",
                "Übertragung abgebrochen | Fehler 7",
                "磁盘已满",
                "relation \"x\" in C:\\data",
                "the disk of the orders database is full — über 16 bytes"
            })
    void printsNonAsciiText(String problem) throws Exception {
        awa.set(Section.PACKAGES, List.of(Examples.database(PackageState.WAITING, problem)));

        Tool check = check("127.0.0.1:" + port, "--package db");

        assertTrue(check.out().contains(": no node runs db: " + problem.replace('|', '/') + " (seen"), check.out());
    }

    @ParameterizedTest
    @EnumSource
    @Tag("H16")
    void derivesExitCodeFromServiceCode(StateCode code) throws Exception {
        awa.set(Section.SERVICES, List.of(Examples.shop(code, "")));

        Tool check = check("127.0.0.1:" + port, "--service shop");

        int expected = switch (code) {
            case RUNNING -> 0;
            case CERTIFICATE_ENDS, UNKNOWN, DEGRADED -> 1;
            default -> 2;
        };
        assertEquals(expected, check.exitCode(), check.out());
        assertTrue(check.out().contains("shop on 10.0.0.47: " + code.text()), check.out());
    }

    @Test
    void returnsUnknownWhenOutputFails() throws Exception {
        String line = PLUGIN + " -H 127.0.0.1:" + port + " " + USER + " -w offline=5 >/dev/full";

        assertEquals(3, Tool.run("sh", "-c", line).exitCode());
    }

    @Test
    void readsNetSnmpSettingsFromDirectory(@TempDir Path conf) throws Exception {
        Files.writeString(conf.resolve("snmp.conf"), """
                defSecurityName   monitor
                defAuthType       SHA-256
                defAuthPassphrase auth-secret
                defPrivType       AES
                defPrivPassphrase priv-secret
                """);

        Tool check = Tool.run(words(PLUGIN + " --conf " + conf + " -H 127.0.0.1:" + port + " --node web-1"));

        assertEquals(0, check.exitCode(), check.out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-V", "--version"})
    void printsVersionInOneLine(String option) throws Exception {
        Tool check = Tool.run(words(PLUGIN + " " + option));

        assertEquals("check_awa of the source tree\n", check.out());
        assertEquals(3, check.exitCode());
    }

    /** In the ranges of the plugin guidelines, a value alerts when it is greater than the limit: "N nodes or more" becomes "more than N-1". */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-w offline=1 -c offline=2           | suspect=0;;;0;3 offline=1;0;1;0;3 left=0;;;0;3 unknown=1;;;0;3",
                "-w offline=2,suspect=1 -c unknown=3 | suspect=0;0;;0;3 offline=1;1;;0;3 left=0;;;0;3 unknown=1;;2;0;3",
                "-c left=010,left=09 -w left=9       | suspect=0;;;0;3 offline=1;;;0;3 left=0;8;8;0;3 unknown=1;;;0;3",
                "-w offline=999999999                | suspect=0;;;0;3 offline=1;999999998;;0;3 left=0;;;0;3 unknown=1;;;0;3"
            })
    void printsLimitsInPerformanceData(String options, String numbers) throws Exception {
        String out = check("127.0.0.1:" + port, options).out();

        assertTrue(out.contains(" | online=1;;;0;3 " + numbers + " version="), out);
    }

    @Test
    void printsAllNumbersInPerformanceData() throws Exception {
        String out = check("127.0.0.1:" + port, "--min-online 1").out();

        assertTrue(
                out.matches("(?s).* \\| online=1;;1:;0;3 suspect=0;;;0;3 offline=1;;;0;3 left=0;;;0;3 unknown=1;;;0;3"
                        + " version=12345678901 age=\\d+ms\\s*"),
                out);
        assertTrue(check("127.0.0.1:" + port, "--node web-1")
                .out()
                .endsWith("| online=1;;;0;1 latency=422us uptime=77s\n"));
    }

    @Test
    void queriesNextServerAndReportsUnknownOnlyIfAllFail() throws Exception {
        Tool check = check("127.0.0.1:" + UdpPorts.free() + ",127.0.0.1:" + port, "-t 5 --node web-1");

        assertEquals(0, check.exitCode(), check.out());
        check = check("127.0.0.1:" + UdpPorts.free() + ",127.0.0.1:" + UdpPorts.free(), "-t 1");
        assertEquals(3, check.exitCode(), check.out());
        assertTrue(check.out().startsWith("AWA UNKNOWN - cannot query any server: 127.0.0.1:"), check.out());
        check = Tool.run(words(PLUGIN + " -H 127.0.0.1:" + port
                + " -t 30 -u monitor -a SHA-256 -A wrong-secret -x AES -X priv-secret"));
        assertEquals(3, check.exitCode(), check.out());
        assertTrue(check.out().contains("Authentication fail"), check.out());
    }

    @Test
    void prefersServerWithQuorum() throws Exception {
        int other = UdpPorts.free();
        var withQuorum = new ExampleNode(
                        "demo", "web-7", List.of(ExampleNode.node("web-7", NodeState.ONLINE, Role.LEADER)))
                .with("awa.snmp.port", Integer.toString(other))
                .withUser("monitor", "auth-secret", "priv-secret");
        awa.updateStatus(awa.status().nodes(), false);
        try (var second = new SnmpExtension().open(withQuorum)) {
            assertTrue(check("127.0.0.1:" + port + ",127.0.0.1:" + other, "-w offline=9")
                    .out()
                    .contains("seen by web-7"));
        }
        awa.updateStatus(awa.status().nodes(), false); // renews the snapshot
        Tool alone = check("127.0.0.1:" + port, "-w offline=9");
        assertEquals(
                "AWA CRITICAL - demo: 1 of 3 online; no quorum (seen by web-1)",
                alone.out().replaceAll(" \\| .*", "").strip());
        assertEquals(2, alone.exitCode());
        assertEquals(0, check("127.0.0.1:" + port, "-w offline=9 --quorum ok").exitCode());
        Tool offline = check("127.0.0.1:" + port, "--quorum ok");
        assertTrue(offline.out().startsWith("AWA CRITICAL - demo: 1 of 3 online; no quorum; 1 offline"), offline::out);
        assertEquals(2, offline.exitCode());
    }

    @Test
    void reportsNodeThatHasNotJoined() throws Exception {
        awa.updateStatus(List.of(), false);

        Tool check = check("127.0.0.1:" + port, "-w offline=999999 --quorum ok");

        assertTrue(check.out().startsWith("AWA OK - demo: the node answers, but has not joined"), check::out);
        assertEquals(2, check("127.0.0.1:" + port, "-t 5").exitCode());
    }

    @Test
    void ignoresWarningsOfNetSnmp(@TempDir Path conf) throws Exception {
        Files.writeString(conf.resolve("snmp.conf"), "garbage\nunknownTok 1\n");

        Tool check = check("127.0.0.1:" + port, "--node web-1 --conf " + conf);

        assertEquals(
                "AWA OK - demo: web-1 is online (seen by web-1) | online=1;;;0;1 latency=422us uptime=77s\n",
                check.out());
        assertEquals(0, check.exitCode());
    }

    @ParameterizedTest
    @EnumSource
    void everyProblemGivesItsSeverityAndIsNamed(ProblemCode code) throws Exception {
        for (Severity severity : Severity.values()) {
            awa.report(problem(code, severity, "something"));

            Tool check = check("127.0.0.1:" + port, "");

            assertEquals(List.of(Severity.values()).indexOf(severity), check.exitCode(), check.out());
            assertEquals(
                    severity != Severity.INFO,
                    check.out().contains("something: is wrong [" + code.word() + "]; mend it"),
                    check.out());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CHECK_FAILED, CRITICAL, check disk, -w offline=2 -c offline=3, 2",
        "JOB_FAILED, WARNING, schedule report, -w offline=2 -c offline=3, 1",
        "TOO_FEW_INSTANCES, CRITICAL, instances, -w offline=2, 2",
        "INSTANCE_LOST, WARNING, web-9, -w offline=1 -c offline=2, 2",
        "INSTANCE_LOST, WARNING, web-9, -w offline=3, 0",
        "CHECK_FAILED, CRITICAL, check disk, -w offline=999999 --quorum ok, 0",
        "PACKAGE_RUNS_TWICE, CRITICAL, package db, --package db, 2",
        "PACKAGE_RUNS_TWICE, CRITICAL, package db2, --package db, 1",
        "MAINTENANCE, INFO, package db, --package db, 0"
    })
    void problemsCountBesideLimitsAndStates(
            ProblemCode code, Severity severity, String subject, String options, int exitCode) throws Exception {
        awa.report(problem(ProblemCode.NODE_OFFLINE, Severity.CRITICAL, "web-8"), problem(code, severity, subject));

        Tool check = check("127.0.0.1:" + port, options);

        assertEquals(exitCode, check.exitCode(), check.out());
    }

    @ParameterizedTest
    @CsvSource({
        "INSTANCE_LOST, WARNING, -w offline=1 -c offline=2, 1",
        "INSTANCE_LOST, INFO, -w offline=1, 0",
        "NODE_OFFLINE, INFO, -w offline=1, 0"
    })
    void offlineRowCountsOnceUnlessItsProblemIsMuted(ProblemCode code, Severity severity, String options, int exitCode)
            throws Exception {
        awa.report(problem(code, severity, "web-2"));

        Tool check = check("127.0.0.1:" + port, options);

        assertEquals(exitCode, check.exitCode(), check.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "NODE_SUSPECT | INFO     | web-3  | --except-offline web-1,web-2              | 0",
                "NODE_SUSPECT | INFO     | web-3  | --except-offline web-2 --nodes-only       | 0",
                "NODE_SUSPECT | INFO     | web-3  | --except-offline web-2 -c offline=1       | 2",
                "NODE_SUSPECT | INFO     | web-3  | --except-offline web-22,web               | 2",
                "NODE_OFFLINE | CRITICAL | web-4  | --except-offline web-2                    | 2",
                "NODE_LEFT    | WARNING  | web-1  | --except-offline web-1,web-2              | 1",
                "JOB_FAILED   | WARNING  | report | --except-offline web-2                    | 1",
                "NO_QUORUM    | CRITICAL | web-2  | --except-offline web-2                    | 2"
            })
    void leavesOnlyTheLossOfListedNodesToTheirHostChecks(
            ProblemCode code, Severity severity, String subject, String options, int exitCode) throws Exception {
        awa.report(problem(ProblemCode.NODE_OFFLINE, Severity.CRITICAL, "web-2"), problem(code, severity, subject));

        Tool check = check("127.0.0.1:" + port, options);

        assertEquals(exitCode, check.exitCode(), check.out());
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, WARNING, 1", "RETRYING, WARNING, 1", "RETRYING, INFO, 0"})
    void failedJobStaysAWarningWhileItIsTriedAgain(JobState state, Severity severity, int exitCode) throws Exception {
        awa.set(
                Section.JOBS,
                List.of(new JobStatus(
                        "report",
                        "every 1m",
                        state,
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of("failed"))));
        awa.report(problem(ProblemCode.JOB_FAILED, severity, "schedule report"));

        assertEquals(exitCode, check("127.0.0.1:" + port, "--job report").exitCode());
    }

    @Test
    void lostQuorumIsSilentWhileTheClusterIsInMaintenance() throws Exception {
        awa.updateStatus(awa.status().nodes(), false);
        awa.report(
                problem(ProblemCode.NODE_OFFLINE, Severity.INFO, "web-2"),
                problem(ProblemCode.MAINTENANCE, Severity.INFO, "cluster"));

        assertEquals(0, check("127.0.0.1:" + port, "").exitCode());
    }

    @ParameterizedTest
    @CsvSource({"UNKNOWN, false, 0", "UNKNOWN, true, 1", "FAILED, false, 1"})
    void maintenanceExcusesOnlyAJobThatIsUnknownWithoutAQuorum(JobState state, boolean quorum, int exitCode)
            throws Exception {
        awa.updateStatus(awa.status().nodes(), quorum);
        awa.set(
                Section.JOBS,
                List.of(new JobStatus(
                        "report", "every 1m", state, List.of(), Optional.empty(), Optional.empty(), Optional.empty())));
        awa.report(problem(ProblemCode.MAINTENANCE, Severity.INFO, "cluster"));

        assertEquals(exitCode, check("127.0.0.1:" + port, "--job report").exitCode());
    }

    @Test
    void asksTheAddressesOfANameThatHasOnlyIpv6(@TempDir Path bin) throws Exception {
        Path getent = Files.writeString(bin.resolve("getent"), "#!/bin/sh\n[ $1 = ahostsv6 ] && echo ::1 DGRAM\n");
        Path snmpget = Files.writeString(bin.resolve("snmpget"), "#!/bin/sh\necho \"$@\"\nexit 1\n");
        assertTrue(getent.toFile().setExecutable(true) && snmpget.toFile().setExecutable(true));
        String path = "PATH=" + bin + ":" + System.getenv("PATH");

        Tool check = Tool.run("env", path, PLUGIN.toString(), "-H", "shop.test:1162");

        assertTrue(check.out().contains(" udp6:[::1]:1162 "), check.out());
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void maintenanceExcusesAServiceThatIsUnknownWithoutAQuorum(boolean quorum, int exitCode) throws Exception {
        awa.updateStatus(awa.status().nodes(), quorum);
        awa.set(Section.SERVICES, List.of(Examples.shop(StateCode.UNKNOWN, "")));
        awa.report(problem(ProblemCode.MAINTENANCE, Severity.INFO, "cluster"));

        assertEquals(exitCode, check("127.0.0.1:" + port, "--service shop").exitCode());
    }

    @Test
    void flappingServiceIsAWarningWhileItRuns() throws Exception {
        awa.set(Section.SERVICES, List.of(Examples.shop(StateCode.RUNNING, "it is flapping")));
        awa.report(problem(ProblemCode.SERVICE_FLAPPING, Severity.WARNING, "service shop"));

        assertEquals(1, check("127.0.0.1:" + port, "--service shop").exitCode());
    }

    @Test
    void warningOfAPackageInMaintenanceCounts() throws Exception {
        awa.report(
                problem(ProblemCode.PACKAGE_NOT_RUNNING, Severity.WARNING, "package db"),
                problem(ProblemCode.MAINTENANCE, Severity.INFO, "package db"));

        assertEquals(1, check("127.0.0.1:" + port, "--package db").exitCode());
    }

    @Test
    void packageBetweenTwoNodesIsOk() throws Exception {
        awa.set(Section.PACKAGES, List.of(Examples.database(PackageState.WAITING, "")));
        awa.report(problem(ProblemCode.PACKAGE_NOT_RUNNING, Severity.INFO, "package db"));

        assertEquals(0, check("127.0.0.1:" + port, "--package db").exitCode());
    }

    @Test
    void failedFenceIsNamedInOneLine() throws Exception {
        awa.set(Section.PACKAGES, List.of(Examples.database(PackageState.BLOCKED, "")));
        awa.report(new Problem(
                ProblemCode.PACKAGE_BLOCKED, Severity.CRITICAL, "package db", "the fence\nfailed", "repair it"));

        String out = check("127.0.0.1:" + port, "--package db").out();

        assertTrue(
                out.startsWith("AWA CRITICAL - demo: package db: the fence failed [package-blocked]; repair it (seen"),
                out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-w offline=2", "--except-offline web-2"})
    void countsSeveralProblemsAndListsThemInTheLongOutput(String options) throws Exception {
        awa.report(
                problem(ProblemCode.SERVICE_DOWN, Severity.CRITICAL, "service a"),
                problem(ProblemCode.JOB_FAILED, Severity.WARNING, "schedule b"),
                problem(ProblemCode.JOB_PAUSED, Severity.INFO, "schedule c"));

        List<String> lines = check("127.0.0.1:" + port, options).out().lines().toList();

        assertTrue(lines.get(0).contains("; 2 problems; service a: "), lines::toString);
        assertEquals(
                List.of(
                        "CRITICAL: service a: is wrong [service-down]; mend it",
                        "WARNING: job b: is wrong [job-failed]; mend it"),
                lines.subList(1, lines.size()));
    }

    @Test
    void longOutputStaysWithinTheLimitOfNagios() throws Exception {
        String text = "ü|".repeat(200);
        awa.report(Collections.nCopies(50, new Problem(ProblemCode.JOB_FAILED, Severity.WARNING, text, text, text))
                .toArray(Problem[]::new));

        String out = check("127.0.0.1:" + port, "").out();

        assertTrue(out.getBytes(UTF_8).length <= 4096 && out.endsWith("and 47 more, which awa status lists\n"), out);
        assertEquals(out.indexOf('|'), out.lastIndexOf('|'));
    }

    @ParameterizedTest
    @CsvSource({
        "service shop, --service shop, 0",
        "schedule nightly, --job nightly, 0",
        "package db, --package db, 0",
        "package gone, --package gone, 0",
        "health check queue, --health queue, 0",
        "service shop2, --service shop, 2",
        "package shop, --service shop, 2"
    })
    void eitherItsOwnCheckOrTheClusterCheckReportsAProblem(String subject, String own, int ofCluster) throws Exception {
        awa.set(Section.SERVICES, List.of(Examples.shop(StateCode.RUNNING, "")));
        awa.report(problem(ProblemCode.RECORD_UNREADABLE, Severity.CRITICAL, subject));

        assertEquals(
                ofCluster,
                check("127.0.0.1:" + port, "--except service:shop,job:nightly,package:db,package:gone,health:queue")
                        .exitCode());
        assertEquals(
                2 - ofCluster, check("127.0.0.1:" + port, own + " --dependent").exitCode());
    }

    @Test
    void withoutAQuorumOnlyTheClusterCheckReportsProblems() throws Exception {
        awa.updateStatus(awa.status().nodes(), false);
        awa.report(problem(ProblemCode.PACKAGE_NOT_STOPPED, Severity.CRITICAL, "package db"));

        assertEquals(3, check("127.0.0.1:" + port, "--package db --dependent").exitCode());
        assertEquals(2, check("127.0.0.1:" + port, "--package db").exitCode());
        assertTrue(check("127.0.0.1:" + port, "--except package:db").out().contains("[package-not-stopped]"));
    }

    private static Problem problem(ProblemCode code, Severity severity, String subject) {
        return new Problem(code, severity, subject, "is wrong", "mend it");
    }

    private static Tool check(String hosts, String options) throws Exception {
        return Tool.run(words(PLUGIN + " -H " + hosts + " -t 30 " + USER + " " + options));
    }

    private static String[] words(String text) {
        return text.strip().split(" +", -1);
    }

    @ParameterizedTest
    @CsvSource({"WAITING, 3600, 0", "UNREGISTERED, 3600, 0", "HANGING, 3600, 1", "PAUSED, 60, 2"})
    void reportsStateAndLastSuccessOfJob(JobState state, int within, int exitCode) throws Exception {
        Optional<Instant> success = Optional.of(awa.status().takenAt().minusSeconds(600));
        awa.set(
                Section.JOBS,
                List.of(new JobStatus(
                        "report", "every 1h", state, List.of(), Optional.empty(), success, Optional.empty())));

        Tool check = check("127.0.0.1:" + port, "--job report --success-within " + within);

        assertTrue(check.out().contains("| last_success=600s;;" + within), check.out());
        assertEquals(exitCode, check.exitCode());
    }

    @ParameterizedTest
    @CsvSource({
        "WAITING, '', 0",
        "RUNNING, '', 0",
        "RUNNING, it has failed, 2",
        "FAILED, it has failed, 2",
        "UNREGISTERED, '', 2"
    })
    void jobWithoutSuccessIsCriticalUnlessItsFirstRunIsToCome(JobState state, String problem, int exitCode)
            throws Exception {
        Optional<String> trouble = Optional.of(problem).filter(text -> !text.isEmpty());
        awa.set(
                Section.JOBS,
                List.of(new JobStatus(
                        "report", "every 1h", state, List.of(), Optional.empty(), Optional.empty(), trouble)));

        Tool check = check("127.0.0.1:" + port, "--job report --success-within 3600");

        assertEquals(exitCode, check.exitCode(), check::out);
    }

    @Test
    void agentOfAnotherClusterIsNoAnswer() throws Exception {
        Tool check = check("127.0.0.1:" + port, "--cluster shop");

        assertEquals(
                "AWA UNKNOWN - cannot query any server: 127.0.0.1:" + port
                        + ": belongs to the cluster demo, not to shop\n",
                check.out());
        assertEquals(3, check.exitCode());
    }

    @ParameterizedTest
    @CsvSource({"-w offline=2, 2", "--nodes-only -w offline=2, 0", "--nodes-only -w offline=1, 1", "--nodes-only, 2"})
    void otherProblemsCountUnlessOnlyNodesAreJudged(String options, int exitCode) throws Exception {
        awa.report(
                new Problem(ProblemCode.SEVERAL_MASTERS, Severity.CRITICAL, "services", "two primaries", "demote one"));

        Tool check = check("127.0.0.1:" + port, options);

        assertEquals(exitCode, check.exitCode(), check::out);
        assertEquals(!options.contains("--nodes-only"), check.out().contains("two primaries"), check::out);
    }

    @Test
    void namesACleanStopOnce() throws Exception {
        awa.updateStatus(
                List.of(
                        ExampleNode.node("web-1", NodeState.ONLINE, Role.LEADER),
                        ExampleNode.node("web-2", NodeState.LEFT, Role.VOTER)),
                true);

        Tool check = check("127.0.0.1:" + port, "--node web-2");

        assertTrue(check.out().startsWith("AWA WARNING - demo: web-2 has left gracefully (seen"), check::out);
    }

    @ParameterizedTest
    @CsvSource({"INFO, 0", "WARNING, 1", "CRITICAL, 1"})
    void nodeCheckNamesFailingHealthChecksButLeavesTheHostUp(Severity severity, int exitCode) throws Exception {
        var node = ExampleNode.node("web-1", NodeState.ONLINE, Role.LEADER);
        awa.updateStatus(List.of(Statuses.withHealth(node, HealthState.DOWN, "1.4.2", "mail", "queue")), true);
        awa.set(
                Section.HEALTH_CHECKS,
                List.of(Examples.queueDown("web-1", severity, ""), Examples.queueDown("web-2", Severity.WARNING, "")));

        Tool check = check("127.0.0.1:" + port, "--node web-1");

        assertTrue(check.out().contains("web-1 is online; its health is down: mail, queue (seen"), check::out);
        assertEquals(exitCode, check.exitCode(), check::out);
    }

    @ParameterizedTest
    @CsvSource({"INFO, 0", "WARNING, 1", "CRITICAL, 2"})
    void healthCheckHasTheSeverityOfItsProblem(Severity severity, int exitCode) throws Exception {
        awa.report(problem(ProblemCode.HEALTH_CHECK_FAILED, severity, "health check queue"));

        Tool check = check("127.0.0.1:" + port, "--health queue");

        assertTrue(check.out().contains("health check queue: is wrong [health-check-failed]"), check::out);
        assertEquals(exitCode, check.exitCode(), check::out);
    }

    @ParameterizedTest
    @CsvSource({
        "UP, queue, 0, health check queue is up on 1 of 1 nodes",
        "UNKNOWN, queue, 3, has a current result",
        "UP, mail, 3, has a current result"
    })
    void healthCheckWithoutAResultIsUnknown(HealthState state, String name, int exitCode, String text)
            throws Exception {
        awa.set(
                Section.HEALTH_CHECKS,
                List.of(new HealthCheckStatus("queue", "web-1", state, Severity.INFO, false, Examples.NOON, "")));

        Tool check = check("127.0.0.1:" + port, "--health " + name);

        assertTrue(check.out().contains(text), check::out);
        assertEquals(exitCode, check.exitCode(), check::out);
    }
}
