package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.remote.JMXConnector;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first steps of an operator with a new cluster, in real processes. */
@Tag("A20")
class FirstHourIT {

    @TempDir
    Path home;

    @Test
    @Tag("long")
    void serverUsesFilesThatInitCreated() throws Exception {
        try (var first = new LaunchedServer(home, "db-1").withoutDatabase();
                var second = new LaunchedServer(home, "db-2").withoutDatabase()) {
            LaunchedServer.Result made =
                    first.awa("init", "--cluster", "orders", "--name", "db-1", "--host", "127.0.0.1");
            assertEquals(0, made.code(), made::toString);
            LaunchedServer.Result taken =
                    second.awa("init", "--from", first.directory().toString(), "--name", "db-2");
            assertEquals(0, taken.code(), taken::toString);
            Files.writeString(
                    second.directory().resolve("node.properties"), "awa.node.name=db-2\nawa.node.host=127.0.0.1\n");

            first.start("--first").awaitServing();
            second.start("--join", first.address()).awaitServing();

            assertTrue(first.log().contains("node db-1 of cluster orders serves at"), first::log);
            assertTrue(second.log().contains("node db-2 of cluster orders serves at"), second::log);
            second.awaitHealthy();
            LaunchedServer.Result doctor = second.awa("doctor", "--peer", first.address());
            assertEquals(0, doctor.code(), doctor::toString);
            assertTrue(
                    doctor.out().contains("cluster.p12 (mode rw-------): key-1, CN=AWA cluster orders"), doctor.out());
            assertTrue(doctor.out().contains(first.address() + " is reachable from here"), doctor.out());
        }
    }

    @Test
    void recordsAuthorsOfWritesAndRejectsWritesOfMonitors() throws Exception {
        try (var server = new LaunchedServer(home, "db-1").withoutDatabase()) {
            server.start("--first").awaitServing();
            assertEquals(
                    0, server.awa("node", "add", "db-9", "127.1.0.9", "7809").code());
            assertEquals(0, server.awa("config", "set", "awa.profile", "fast").code());
            String user = System.getProperty("user.name");
            assertTrue(server.awa("changes").out().contains("by operator (" + user), server.awa("changes")::toString);
            assertTrue(server.awa("events").out().contains("operator (" + user), server.awa("events")::toString);

            var table = new ObjectName("io.arewealive:type=NodeTable,cluster=awa,node=db-1");
            String[] signature = {"java.lang.String"};
            try (JMXConnector monitor = Beans.connect(server.data(), "monitor")) {
                MBeanServerConnection beans = monitor.getMBeanServerConnection();
                assertThrows(
                        SecurityException.class, () -> beans.invoke(table, "delete", new Object[] {"db-9"}, signature));
                assertEquals(2, ((Object[]) beans.getAttribute(table, "Nodes")).length);
            }
            try (JMXConnector operator = Beans.connect(server.data(), "operator")) {
                operator.getMBeanServerConnection().invoke(table, "delete", new Object[] {"db-9"}, signature);
            }
            assertTrue(server.awa("changes").out().contains("by operator, command"), server.awa("changes")::toString);
            assertEquals("rw-------", mode(server, "operator"));
            assertEquals("rw-r-----", mode(server, "monitor"));
            assertFalse(Files.readString(server.data().resolve("run/control.properties"))
                    .contains("password"));
        }
    }

    private static String mode(LaunchedServer server, String role) throws Exception {
        return PosixFilePermissions.toString(
                Files.getPosixFilePermissions(server.data().resolve("run/" + role + ".properties")));
    }
}
