package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.standalone.QuickCommands;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Puts secrets wherever users may store one, and searches for them in everything that AWA prints or stores. */
@Tag("H19")
@Tag("A20")
class SecretsIT {

    /** A name that the main outputs contain. One without it was not captured. */
    private static final String NAME = "canary-node";

    /** A password in a command, which {@code awa config show} displays and a bundle must not contain. */
    private static final String IN_COMMAND = "typed-into-a-command";

    @TempDir
    Path home;

    private final Map<String, String> planted = new LinkedHashMap<>();
    private final Map<String, String> outputs = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor(60, TimeUnit.SECONDS);
        }
    }

    @Test
    @Tag("C11")
    void runningServerRevealsNoSecrets() throws Exception {
        capture("init", run("init", "--name", NAME, "--host", "127.0.0.1", "--cluster", "orders"));
        for (String file : List.of("cluster.password", "cluster.snmp-auth", "cluster.snmp-priv")) {
            planted.put(file, Files.readString(home.resolve(file)).strip());
        }
        secretFile("ops-priv", plant("file of a user"));
        secretFile("db-password", plant("file in a line of shell"));
        String odd = plant("odd characters") + " \"ü'$&<";
        write(
                "awa.properties",
                "# " + plant("comment"),
                "awa.data=data",
                "awa.log.level=debug",
                "awa.node.port=" + Ports.free(),
                "awa.snmp.users.plain.auth-password=" + plant("plain"),
                "awa.snmp.users.plain.priv-password=" + odd,
                "awa.snmp.users.ops.auth-password=${env:OPS_AUTH}",
                "awa.snmp.users.ops.priv-password=${file:ops-priv}",
                "awa.snmp.users.two.auth-password=${awa.snmp.users.plain.auth-password}-and-more",
                "awa.snmp.users.two.priv-password=$${" + plant("escaped") + "}",
                "awa.services.db.probe=tcp",
                "awa.services.db.port=1",
                "awa.services.db.password=" + plant("password of a service"),
                "awa.services.db.start=PGPASSWORD=${file:db-password} false",
                "awa.services.db.stop=false -p" + IN_COMMAND,
                "awa_password=" + plant("no setting"),
                "password=" + plant("another program's"));
        mode("awa.properties", "rw-------");
        environment.put("OPS_AUTH", plant("environment"));
        environment.put("AWA_SNMP_V2C_COMMUNITY", plant("community"));
        environment.put("AWA_SNMP_USERS_AUDIT_AUTH_PASSWORD", plant("variable"));
        environment.put("AWA_SNMP_USERS_AUDIT_PRIV_PASSWORD", plant("variable of privacy"));
        environment.put("AWA_DATABASE_PASSWORD", plant("unknown variable"));
        environment.put("DATABASE_PASSWORD", plant("foreign variable"));

        Process server = start("server", "--first", "--no-input");
        await().atMost(LaunchedServer.LONGEST).until(() -> log().contains(" serves at ") || !server.isAlive());
        assertTrue(server.isAlive(), this::log);
        capture("changed", run("node", "add", "db-9", "127.1.0.9", "7800"));
        capture("status", run("status", "--wide"));
        capture("status --json", run("status", "--json"));
        capture("config show", run("config", "show", "--origin"));
        capture("config show --json", run("config", "show", "--json"));
        capture("config check", run("config", "check"));
        capture("config in JSON", run("command", "{level:'config',command:{action:'display'}}"));
        run("services", "start", "db", "--wait", "0s");
        capture("heartbeat", run("instances", "heartbeat"));
        capture("exec list", run("exec", "list"));
        capture("changes", run("changes"));
        capture("events", run("events", "--local", "--json"));
        capture("config set", run("config", "set", "awa.snmp.v2c.community", plant("argument of a command")));
        capture("doctor", run("doctor", "--peer", "127.0.0.1:1"));
        run("bundle", "help.zip");
        outputs.put("bundle", unzipped(home.resolve("help.zip")));
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(home.resolve("help.zip"))));
        for (String role : List.of("operator", "monitor")) {
            Beans.read(home.resolve("data"), role).forEach((bean, text) -> outputs.put(role + " " + bean, text));
        }
        outputs.put("command line", Files.readString(Path.of("/proc", Long.toString(server.pid()), "cmdline")));
        outputs.put("log", log());
        captureDataFiles();

        for (String surface : List.of("status", "config show", "changes", "bundle", "log")) {
            assertTrue(
                    outputs.get(surface).contains(NAME), () -> surface + " was not captured: " + outputs.get(surface));
        }
        assertTrue(outputs.keySet().stream()
                        .filter(key -> key.startsWith("operator io.arewealive"))
                        .count()
                > 20);
        assertTrue(outputs.get("bundle").contains("RUNNABLE")
                && outputs.get("bundle").contains("log/segment-"));
        assertTrue(outputs.get("config show").contains(IN_COMMAND));
        assertFalse(outputs.get("bundle").contains(IN_COMMAND));
        assertTrue(outputs.get("changes").contains("by operator ("), outputs.get("changes"));
        assertTrue(planted.size() >= 15, planted::toString);
        assertNothingRevealed();
    }

    @Test
    void rejectsInvalidSettingsWithoutRevealingSecrets() throws Exception {
        secretFile("a-secret", plant("file"));
        assertRejected("unknown key", "awa.securty.keystore-pasword=" + plant("unknown key"));
        assertRejected("wrong setting", "awa.node.port=${file:a-secret}");
        assertRejected("no variable", "awa.security.keystore-password=${" + plant("no variable") + "}");
        assertRejected("not understood", "awa.security.keystore-password=\\u" + plant("not understood"));
        assertRejected(
                "too short",
                "awa.snmp.users.a.priv-password=" + plant("too short").substring(0, 7));
        assertRejected(
                "in two places",
                "awa.snmp.v2c.community=" + plant("in two places"),
                "awa.node.name=" + planted.get("in two places"));
        assertRejected(
                "set twice",
                "awa.snmp.v2c.community=" + plant("set twice"),
                "awa.snmp.v2c.community=" + plant("set twice again"));
        write("awa.properties", "awa.node.port=${file:a-secret}");
        LaunchedServer.Result checked = run("config", "check", "--json");
        assertEquals(78, checked.code(), checked::toString);
        capture("config check", checked);
        Files.delete(home.resolve("awa.properties"));
        run("init", "--name", NAME, "--host", "127.0.0.1");
        secretFile("cluster.password", plant("wrong password"));
        capture("doctor", run("doctor"));
        capture("init again", run("init"));
        secretFile("open", plant("readable by others"));
        mode("open", "rw-r--r--");
        String open = assertRejected("open", "awa.snmp.v2c.community=${file:open}");
        assertTrue(open.contains("mode 0644") && open.contains("chmod 600 " + home.resolve("open")), open);
        environment.put("AWA_JAVA_OPTS", "-Dawa.snmp.v2c.community=" + plant("command line"));
        LaunchedServer.Result typed = run("server", "--first", "--no-input");
        assertEquals(78, typed.code(), typed::toString);
        capture("command line", typed);

        assertTrue(planted.size() >= 10, planted::toString);
        assertNothingRevealed();
    }

    private void assertNothingRevealed() {
        planted.forEach((where, secret) -> outputs.forEach((surface, text) ->
                assertFalse(text.contains(secret), () -> "the secret \"" + where + "\" is shown by " + surface)));
    }

    /** Creates a unique secret and records where the test puts it. */
    private String plant(String where) {
        String secret = String.format("S3cret%02d", planted.size()) + Long.toString(System.nanoTime(), 36);
        planted.put(where, where.equals("too short") ? secret.substring(0, 7) : secret);
        return secret;
    }

    /** Checks these settings with a command. A server rejects them with the same message ({@link RefusedStartIT}). */
    private String assertRejected(String what, String... lines) throws Exception {
        write("awa.properties", lines);
        mode("awa.properties", "rw-------");
        var quick = QuickCommands.run(home, "config", "check");
        var result = new LaunchedServer.Result(quick.code(), quick.out(), quick.err());
        assertEquals(78, result.code(), () -> what + ": " + result);
        capture(what, result);
        Files.delete(home.resolve("awa.properties"));
        return result.toString();
    }

    /**
     * Runs commands that only query the server in this JVM. Commands that read settings run in a process whose environment contains the
     * secrets.
     */
    private LaunchedServer.Result run(String... arguments) throws Exception {
        if (QuickCommands.include(arguments) && !arguments[0].equals("config")) {
            var quick = QuickCommands.run(home, arguments);
            return new LaunchedServer.Result(quick.code(), quick.out(), quick.err());
        }
        Path out = Files.createTempFile(home, "command-", ".out");
        Path err = Files.createTempFile(home, "command-", ".err");
        Process process = builder(arguments)
                .redirectOutput(out.toFile())
                .redirectError(err.toFile())
                .start();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS), () -> "still running: " + List.of(arguments));
        var result = new LaunchedServer.Result(process.exitValue(), Files.readString(out), Files.readString(err));
        Files.delete(out);
        Files.delete(err);
        return result;
    }

    private Process start(String... arguments) throws IOException {
        Process process = builder(arguments)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("server.log").toFile())
                .start();
        processes.add(process);
        return process;
    }

    private ProcessBuilder builder(String... arguments) {
        ProcessBuilder builder = Launcher.builder(home, Launcher.command(arguments));
        builder.environment().putAll(environment);
        return builder;
    }

    private String log() {
        try {
            return Files.readString(home.resolve("server.log"));
        } catch (IOException e) {
            return "";
        }
    }

    private void capture(String surface, LaunchedServer.Result result) {
        outputs.put(surface, result.toString());
    }

    /** Captures all files of the server's data directory. */
    private void captureDataFiles() throws IOException {
        try (Stream<Path> files = Files.walk(home.resolve("data"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                outputs.put(file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
    }

    private static String unzipped(Path file) throws IOException {
        var all = new StringBuilder();
        try (var zip = new ZipFile(file.toFile())) {
            for (var entry : zip.stream().toList()) {
                all.append(entry.getName()).append('\n');
                all.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return all.toString();
    }

    private void secretFile(String name, String secret) throws IOException {
        write(name, secret);
        mode(name, "rw-------");
    }

    private void write(String name, String... lines) throws IOException {
        Files.writeString(home.resolve(name), String.join("\n", lines) + "\n");
    }

    private void mode(String name, String mode) throws IOException {
        Files.setPosixFilePermissions(home.resolve(name), PosixFilePermissions.fromString(mode));
    }
}
