package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.standalone.control.JmxServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a server under its own user account, as a service does, while root and an unprivileged user run commands. */
class OtherUsersIT {

    private static final String SERVICE = "daemon";
    private static final String OTHER_USER = "nobody";

    private static final List<String> AS_SERVICE =
            List.of("setpriv", "--reuid=" + SERVICE, "--regid=" + SERVICE, "--clear-groups");

    @Test
    @Tag("long")
    void rejectsOtherUsersAndKeepsServiceFilesReadable(@TempDir Path home) throws Exception {
        openToOtherUsers(home);
        try (LaunchedServer server = new LaunchedServer(home, "db-1")) {
            giveToService(Files.createDirectory(server.data()));
            startAsService(server, "--first");

            assertTrue(new JmxServers("").here().contains(server.data()));
            assertEquals(0, server.runInOwnProcess("kv", "set", "a", "b").code());
            assertOtherUserIsRejected(server);
            assertGroupMayOnlyRead(server);

            assertEquals(0, server.stop());
            LaunchedServer.Result recovered = server.runInOwnProcess("recover", "--force");
            assertEquals(0, recovered.code(), recovered::toString);
            server.start().awaitServing(); // as root, by mistake
            assertEquals(
                    "b\n",
                    as(server.directory(), SERVICE, awa("kv", "get", "a")).out());
            server.kill9();
            startAsService(server);
            assertEquals("b\n", server.runInOwnProcess("kv", "get", "a").out());

            assertRootChecksPermissionsOfService(server);
        }
    }

    @Test
    void nodesWithoutKeysTalkToAnotherUserOnlyIfBothAreInsecure(@TempDir Path home) throws Exception {
        openToOtherUsers(home);
        try (LaunchedServer owner = new LaunchedServer(home, "db-1").withoutDatabase();
                LaunchedServer guest = new LaunchedServer(home, "db-2").withoutDatabase()) {
            giveToService(Files.createDirectory(guest.data()));
            owner.start("--first").awaitServing();
            insecure(guest).startBy(AS_SERVICE, "--join", owner.address());
            awaitRefusal(owner);
            assertEquals(
                    1,
                    owner.awa("node", "list")
                            .out()
                            .lines()
                            .filter(line -> line.contains("db-"))
                            .count());
            assertNotEquals(
                    0, as(home, OTHER_USER, "cat", owner.data() + "/identity").code());

            owner.kill9();
            insecure(owner).start().awaitServing();
            guest.awaitServing();
            await().atMost(LaunchedServer.LONGEST)
                    .until(() -> guest.runInOwnProcess("kv", "set", "a", "b").code() == 0);
        }
    }

    @Test
    void nodeWithoutKeysDoesNotJoinTheNodeOfAnotherUser(@TempDir Path home) throws Exception {
        openToOtherUsers(home);
        try (LaunchedServer other = new LaunchedServer(home, "db-1").withoutDatabase();
                LaunchedServer own = new LaunchedServer(home, "db-2").withoutDatabase()) {
            giveToService(Files.createDirectory(other.data()));
            startAsService(insecure(other), "--first");

            awaitRefusal(own.start("--join", other.address()));

            assertFalse(other.runInOwnProcess("node", "list").out().contains("db-2"));
        }
    }

    private static LaunchedServer insecure(LaunchedServer server) throws IOException {
        Files.writeString(server.directory().resolve("awa.properties"), "awa.security.insecure=true\n");
        return server;
    }

    private static void awaitRefusal(LaunchedServer server) {
        await().atMost(LaunchedServer.LONGEST).until(() -> server.log().contains("another user: "));
        await().atMost(LaunchedServer.LONGEST)
                .until(() -> server.awa("status").out().contains("awa.security.insecure"));
    }

    private static void openToOtherUsers(Path home) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root becomes other users");
        assumeTrue(as(home, SERVICE, "true").code() == 0, "runuser and the user " + SERVICE + " are needed");
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        assumeTrue(as(home, SERVICE, awa("--version")).code() == 0, SERVICE + " cannot reach the program");
    }

    private static void assertOtherUserIsRejected(LaunchedServer server) {
        LaunchedServer.Result status = as(server.directory(), OTHER_USER, awa("status"));
        assertEquals(3, status.code(), status::toString);
        assertEquals("", status.out());
        assertEquals(
                "awa: user nobody may not access the server of " + server.data()
                        + ": only user daemon and root may, and group daemon has read access; put sudo -u daemon before the command\n",
                status.err());
        assertEquals(
                77, as(server.directory(), OTHER_USER, awa("kv", "get", "a")).code());
    }

    private static void assertGroupMayOnlyRead(LaunchedServer server) {
        List<String> words = new ArrayList<>(List.of("runuser", "-u", OTHER_USER, "-g", SERVICE, "--"));
        words.addAll(Launcher.command("kv", "set", "a", "c"));
        LaunchedServer.Result write = Launcher.run(server.directory(), words);
        assertEquals(77, write.code(), write::toString);
        assertEquals(
                "awa: user nobody has only read access to this server; run awa kv set as root or as the server's user\n",
                write.err());
    }

    private static void assertRootChecksPermissionsOfService(LaunchedServer server) throws IOException {
        Path secret = Files.writeString(server.directory().resolve("secret"), "a long password");
        Files.setPosixFilePermissions(secret, PosixFilePermissions.fromString("rw-------"));
        Files.writeString(server.directory().resolve("awa.properties"), "awa.snmp.v2c.community=${file:secret}\n");

        LaunchedServer.Result unreadable = server.runInOwnProcess("config", "check");
        assertEquals(78, unreadable.code(), unreadable::toString);
        assertTrue(unreadable.err().contains("user daemon is not allowed to read"), unreadable::toString);

        giveToService(secret);
        LaunchedServer.Result readable = server.runInOwnProcess("config", "check");
        assertEquals(0, readable.code(), readable::toString);
        assertFalse(readable.err().contains("wrong"), readable::toString);
        LaunchedServer.Result otherUser = as(server.directory(), OTHER_USER, awa("config", "check"));
        assertTrue(
                otherUser.err().contains("is not allowed to read; run this as the user of the server"),
                otherUser::toString);
    }

    private static void startAsService(LaunchedServer server, String... options) {
        server.startBy(AS_SERVICE, options).awaitServing();
    }

    private static void giveToService(Path file) throws IOException {
        var users = file.getFileSystem().getUserPrincipalLookupService();
        Files.setOwner(file, users.lookupPrincipalByName(SERVICE));
        Files.getFileAttributeView(file, java.nio.file.attribute.PosixFileAttributeView.class)
                .setGroup(users.lookupPrincipalByGroupName(SERVICE));
    }

    private static String[] awa(String... arguments) {
        return Launcher.command(arguments).toArray(String[]::new);
    }

    private static LaunchedServer.Result as(Path directory, String user, String... command) {
        List<String> words = new ArrayList<>(List.of("runuser", "-u", user, "--"));
        words.addAll(List.of(command));
        return Launcher.run(directory, words);
    }
}
