package io.arewealive.jconsole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.jmx.bean.Beans;
import io.arewealive.standalone.control.ControlServer;
import io.arewealive.testkit.fake.FakeAwa;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the data of the JConsole tab through the launcher's control port. This test is here because the launcher enforces the roles. */
@SuppressWarnings("try") // the MBeans only need to be registered
class ReadOnlyLoginIT {

    @Test
    void monitorCanReadTheStatusAndTheEvents(@TempDir Path data) throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        var awa = new FakeAwa("demo", "web-1");
        awa.emit(EventStream.CLUSTER, EventType.NODE_STATUS, "web-1", "web-1 is online");

        try (var beans = Beans.open(awa, server, 10, Thread::new);
                var control = ControlServer.open(data, server, Map.of());
                var connector = logIn(control.directory().resolve("monitor.properties"))) {
            Reading reading = new ClusterReader(connector.getMBeanServerConnection()).read(null);

            assertTrue(reading.headline().isCurrent(), reading::toString);
            assertEquals(
                    List.of("2026-01-02T12:00:00Z  info  web-1 is online"),
                    reading.view().events());
        }
    }

    private static JMXConnector logIn(Path file) throws Exception {
        var login = new Properties();
        login.load(new StringReader(Files.readString(file)));
        Map<String, String> variables = Map.of(
                LocalConnectorProvider.URL_VARIABLE, login.getProperty("url"),
                LocalConnectorProvider.USER_VARIABLE, login.getProperty("user"),
                LocalConnectorProvider.PASSWORD_VARIABLE, login.getProperty("password"));
        return new LocalConnectorProvider(variables)
                .newJMXConnector(new JMXServiceURL(LocalConnectorProvider.URL), Map.of());
    }
}
