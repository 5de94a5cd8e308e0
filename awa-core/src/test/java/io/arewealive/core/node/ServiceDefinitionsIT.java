package io.arewealive.core.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.fleet.execution.ShellAction;
import io.arewealive.core.fleet.probe.ProbeCalls;
import io.arewealive.core.fleet.probe.ProbeContext;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.fleet.probe.SystemdUnits;
import io.arewealive.core.fleet.registry.ServiceRecords;
import io.arewealive.core.fleet.service.Endpoint;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.process.ToolPrograms;
import io.arewealive.core.scenario.Scenario;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ConfigFixture;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.StateCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each setting of a service or a machine reaches the definition that its controller gets. */
@Tag("H10")
@EnabledOnOs(OS.LINUX)
class ServiceDefinitionsIT {
    private final Scenario cluster = new Scenario();

    @AutoClose
    private final Threads threads = new Threads("n1", System::nanoTime);

    @AutoClose
    private final ToolPrograms programs = new ToolPrograms(System::nanoTime, InstantSource.system());

    @TempDir
    private Path directory;

    private ServiceDefinitions source(AwaConfig config) {
        return new ServiceDefinitions(
                threads,
                config,
                new ProbeTypes(),
                new ProbeContext(programs.exec(), new ProbeContext.AccessibleFiles(List.of(), 1), cluster::status));
    }

    private ServiceDefinition define(String family, String settings) {
        var fixture = new ConfigFixture(directory).option("awa.heartbeat.interval", "17s");
        Stream.of(settings.split(", "))
                .map(each -> each.split("=", 2))
                .forEach(each -> fixture.option("awa." + family + ".db." + each[0], each[1]));
        AwaConfig config = fixture.load();
        return source(config).of(config).get(0);
    }

    @Test
    void serviceIsOnlyWatchedByDefault() {
        ServiceDefinition db = define("services", "probe=tcp, host=db.test, port=1, start=true, stop=true");
        assertEquals(
                new Service("db", "tcp", "tcp", "na", "", "db.test", Duration.ofSeconds(17), Duration.ofSeconds(3), 2),
                db.service());
        assertEquals(
                Handling.ofService(Set.of("start", "stop", "restart", Handling.BY_DEFAULT), false, Optional.empty())
                        .withEndpoint(new Endpoint("db.test:1", "1")),
                db.handling());
        assertEquals(Duration.ofMinutes(5), db.actionTimeout());
    }

    @Test
    void addressForAlertsHasNoQuery() {
        ServiceDefinition db = define("services", "probe=http, url=http://db.test?user=a@b&id=private");

        assertEquals("http://db.test", db.handling().endpoint().address());
    }

    @Test
    void settingsReplaceTheDefaults() {
        ServiceDefinition db = define(
                "services",
                "probe=command, command=pgrep db, kind=sql, mode=pg, role=master, cluster=shop, interval=20s, timeout=7s, retries=4, action-timeout=9s, repair=restart, start=systemctl start db, stop=true");
        assertEquals(
                new Service(
                        "db",
                        "sql",
                        "pg",
                        "master",
                        "shop",
                        "127.0.0.1",
                        Duration.ofSeconds(20),
                        Duration.ofSeconds(7),
                        4),
                db.service());
        assertEquals(
                Handling.ofService(Set.of("probe", "start", "stop", "restart"), true, Optional.empty())
                        .withUnits(new SystemdUnits(List.of("db.service"), programs.exec())),
                db.handling());
        assertEquals(Duration.ofSeconds(9), db.actionTimeout());
        assertEquals(db.actionTimeout(), ((ShellAction) db.actions().get("start")).timeout());
    }

    @Test
    void packageKeepsOnlyTheCommandsOfRoles() {
        ServiceDefinition db =
                define("services", "probe=tcp, port=1, package=shop, repair=restart, restart=true, promote=true");
        assertEquals(List.of("promote"), db.actionNames());
        assertEquals(Optional.of("shop"), db.handling().packageName());
        assertFalse(db.handling().restarts());
    }

    @ParameterizedTest
    @CsvSource({"start=true, true", "retries=5, false"})
    void fingerprintCoversWhatAllNodesMustShare(String setting, boolean isSame) {
        assertEquals(
                isSame,
                define("services", "probe=tcp, port=1")
                        .fingerprint()
                        .equals(define("services", "probe=tcp, port=1, " + setting)
                                .fingerprint()));
    }

    @Test
    void commandGetsItsVariablesAndMayLeaveADaemon() throws Exception {
        Path file = directory.resolve("pid");
        define("services", "probe=tcp, port=1, start=sleep 600 & echo $! >$FILE")
                .actions()
                .get("start")
                .run(Map.of("FILE", file.toString()));
        assertTrue(ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
                .orElseThrow()
                .destroyForcibly());
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop=exit 3", "stop=sleep 600, action-timeout=1s"})
    void commandThatFailsOrHangsFailsItsAction(String settings) {
        ServiceAction stop =
                define("services", "probe=tcp, port=1, " + settings).actions().get("stop");
        assertThrows(IOException.class, () -> stop.run(Map.of()));
    }

    @ParameterizedTest
    @CsvSource({"1, STOPPED", "126, UNKNOWN", "127, UNKNOWN"})
    void machineIsStoppedOnlyIfItsStatusCommandSaysSo(int exitCode, StateCode code) throws InterruptedException {
        ServiceDefinition machine = define("machines", "ip=127.0.0.9, status=exit " + exitCode);
        assertEquals(
                List.of(Level.INSTANCES, "127.0.0.9"),
                List.of(machine.level(), machine.info().host()));
        assertEquals(
                code,
                ProbeCalls.run(machine.probe(), cluster.now(), Duration.ofMinutes(1))
                        .code());
    }

    @ParameterizedTest
    @CsvSource({"'a, db', true", "*, true", "db2, false"})
    void machineMayStopIfItIsListed(String names, boolean mayStop) {
        assertEquals(
                mayStop,
                ServiceDefinitions.mayStop(new ConfigFixture(directory)
                                .option("awa.heartbeat.may-stop", names)
                                .load())
                        .test("db"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start",
                "stop",
                "restart",
                "promote",
                "demote",
                "install",
                "bootstrap",
                "remove",
                "command",
                "password"
            })
    void storedServiceWithACommandOrASecretIsSkipped(String part) {
        cluster.write(ServiceRecords.DEFINITIONS.writeAt(0, "db", Map.of("probe", "tcp", "port", "1", part, "true")));
        cluster.write(ServiceRecords.DEFINITIONS.writeAt(
                0, "sql", Map.of("probe", "jdbc", "url", "jdbc:hsqldb:mem:refused")));
        cluster.write(ServiceRecords.DEFINITIONS.writeAt(0, "web", Map.of("probe", "tcp", "port", "1")));
        assertEquals(
                List.of("web"),
                source(new ConfigFixture(directory).load())
                        .definitions(cluster.n1.context().records().snapshot())
                        .stream()
                        .map(ServiceDefinition::name)
                        .toList());
    }
}
