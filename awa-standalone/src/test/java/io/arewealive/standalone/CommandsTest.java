package io.arewealive.standalone;

import static io.arewealive.testkit.Statuses.cluster;
import static io.arewealive.testkit.Statuses.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What all commands share: usage, help, colors, exit codes and finding the server. */
class CommandsTest extends CommandTestBase {

    @Test
    @Tag("A17")
    void statusPrintsTableAndReturnsSeverity() {
        awa.servers.withStatus(
                cluster(List.of(node("db-1", NodeState.ONLINE, ""), node("db-2", NodeState.OFFLINE, "gone"))));

        var run = awa.run("status");

        assertEquals(2, run.code());
        assertTrue(run.out().contains("Offline") && run.out().contains("Online"), run.out());
        assertEquals("", run.err());
    }

    @Test
    void listsCommandsWithoutArguments() {
        var run = awa.run();

        assertEquals(64, run.code());
        assertEquals("", run.out());
        for (String command : List.of("server", "status", "node", "kv", "restore", "doctor")) {
            assertTrue(run.err().lines().anyMatch(line -> line.matches(" +" + command + " +[A-Z].*")), run.err());
        }
    }

    @ParameterizedTest
    @CsvSource({"status --json,1", "status --color always,27", "status --color never,0"})
    @Tag("A16")
    void writesColorsOnlyOnRequest(String line, int escape) {
        String out = awa.run(line.split(" ")).out();

        assertEquals(escape == 27, out.indexOf(27) >= 0, out);
    }

    @Test
    @Tag("A16")
    void usesColorsOnTerminalUnlessDisabled() {
        assertTrue(awa.onTerminal("").run("status").out().indexOf(27) >= 0);
        assertFalse(awa.variable("NO_COLOR", "1").run("status").out().indexOf(27) >= 0);
    }

    @Test
    void returns3ForStatusAnd69ForOthersWithoutServer() {
        awa.servers.failing(new CommandFailed(Exit.NO_SERVER, "no server runs here"));

        assertEquals(3, awa.run("status").code());
        assertEquals(69, awa.run("node", "list").code());
        assertEquals("awa: no server runs here\n", awa.run("events").err());
    }

    @Test
    void findsOnlyServerOfMachineByItsProcess() throws IOException {
        Path one = home.resolve("/srv/one");
        Path other = home.resolve("/srv/other");
        awa.run("status");
        awa.servers.running(one);
        awa.run("status");
        awa.run("events", "--data", "given");

        awa.servers.running(one, other);
        var several = awa.run("events");

        assertEquals(64, several.code());
        assertEquals("""
                awa: 2 servers are running on this machine; select one by its data directory:
                  --data %s
                  --data %s
                """.formatted(one, other), several.err());
        assertEquals(3, awa.run("status").code());
        awa.run("events", "--data", "/srv/other");
        Files.createDirectories(home.resolve("data"));
        Files.writeString(home.resolve("data/identity"), "");
        awa.run("status");
        awa.variable("AWA_DATA", "set").run("status");
        assertEquals(
                Stream.of(
                                home.resolve("data"),
                                one,
                                home.resolve("given"),
                                other,
                                home.resolve("data"),
                                home.resolve("set"))
                        .map(data -> "data " + data)
                        .toList(),
                awa.servers.requests);
    }

    @Test
    void returns3ForStatusAnd78ForOthersOnInvalidSettings() {
        awa.servers.failing(new ConfigException(List.of(new ConfigProblem("awa.x", "f:1", "bad"))));

        assertEquals(3, awa.run("status").code());
        assertEquals(78, awa.run("changes").code());
    }

    @Test
    void printsStackTraceOfUnexpectedError() {
        awa.servers.failing(new IllegalStateException("out of luck"));

        var run = awa.run("node", "list");

        assertEquals(1, run.code());
        assertTrue(run.err().startsWith("awa: unexpected error, please report it"), run.err());
        assertTrue(run.err().contains("\tat io.arewealive"), run.err());
    }

    @Test
    void returns77WithoutPermission() {
        awa.servers.failing(new CommandFailed(Exit.NOT_ALLOWED, "monitor may not call add"));

        assertEquals(77, awa.run("node", "add", "db-2", "10.0.0.2", "7800").code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "statsu",
                "node",
                "node show",
                "leadership",
                "lock",
                "schedule",
                "leadership show",
                "node add db-2 10.0.0.2 seven",
                "node add db-2 10.0.0.2 0",
                "node add db/2 10.0.0.2 7800",
                "node update db-2",
                "changes --id x",
                "changes --since x",
                "changes --since -5",
                "events --since -1",
                "config",
                "config set awa.profile",
                "node list --timeout never",
                "node list --color pink",
                "server --nonsense",
                "server --first --join db-1:7800",
                "server --join nonsense",
                "server --join ::1",
                "server --join db-1:7800,db-2",
                "server --join db-1:99999",
                "server --first --port abc",
                "server --first --port 0",
                "server --first --name a/b",
                "server --first --host a/b",
                "nagios config --hosts [::1]:1162,db-9:x;id",
                "nagios config --hosts ::1",
                "nagios config --hosts db-1,,db-2",
                "nagios config --hosts db-1:0",
                "nagios config --hosts=",
                "mib --root 1.3.6.1.2.1.99",
                "mib --root 1.x"
            })
    void rejectsInvalidUsageWith64AndPointsToHelp(String line) {
        var run = awa.run(line.split(" "));

        assertEquals(64, run.code());
        assertEquals("", run.out());
        assertTrue(run.err().startsWith("awa: ") && run.err().contains("--help"), run.err());
    }

    @Test
    void acceptsRootOidWithLeadingDot() {
        assertEquals(
                awa.run("mib", "--root", "1.3.6.1.4.1.99999.1").out(),
                awa.run("mib", "--root", ".1.3.6.1.4.1.99999.1").out());
        assertEquals(0, awa.run("mib", "--root", ".1.3.6.1.4.1.99999.1").code());
    }

    @Test
    void rejectsInvalidAgentAddressWithoutRequest() {
        var run = awa.run("nagios", "config", "--hosts", "[::1]:1162,db-9:x;id");

        assertEquals(64, run.code());
        assertEquals(
                "awa: --hosts: \"db-9:x;id\" must be HOST, HOST:PORT, [IPV6] or [IPV6]:PORT",
                run.err().lines().findFirst().orElse(""));
        assertEquals(List.of(), awa.servers.requests);
        assertTrue(awa.run("nagios", "config", "--hosts", "[::1]:1162,db-9:1161")
                .out()
                .contains("!-w offline=999999 --quorum ok"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"status --nonsense", "status x", "status --watch never"})
    void returns3ForInvalidUsageOfStatus(String line) {
        assertEquals(3, awa.run(line.split(" ")).code());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "help",
                "help status",
                "status --help",
                "node --help",
                "node add --help",
                "config set --help",
                "server --help",
                "demo --help",
                "demo --help",
                "--version"
            })
    void printsHelpToStandardOutput(String line) {
        var run = awa.run(line.split(" "));

        assertEquals(0, run.code(), run.err());
        assertTrue(run.out().length() > 10);
    }
}
