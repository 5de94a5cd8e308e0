package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import io.arewealive.standalone.QuickCommands;
import io.arewealive.testkit.LoopbackOnly;
import io.arewealive.testkit.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.management.InstanceNotFoundException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator dismisses the warnings about killed instances from another process. */
class LostInstanceIT {
    private static final String HEALTH = "io.arewealive:type=Health,cluster=orders";

    @TempDir
    private Path home;

    @Test
    void commandAndBeanDismissOnlyTheLossesSoFar() throws Exception {
        Optional<Postgres> installed = Postgres.start();
        assumeTrue(installed.isPresent(), "skipped: PostgreSQL is not installed");
        try (Postgres database = installed.orElseThrow();
                Service service = Service.withoutAddresses(
                        home,
                        (number, command) -> LoopbackOnly.confine(command),
                        "database=" + database.url(),
                        "awa.bind=127.0.0.1")) {
            List.of(1, 2, 3).forEach(service::start);
            service.awaitRedundancy();

            try (JMXConnector console = attach(service.process(1))) {
                MBeanServerConnection beans = console.getMBeanServerConnection();
                service.kill9(3);
                awaitLosses(beans, "web-3");
                var run = QuickCommands.run(
                        home,
                        "node",
                        "dismiss",
                        "--data",
                        home.resolve("web-1/data").toString());
                assertEquals(0, run.code(), run::err);
                awaitLosses(beans);

                service.kill9(2);
                awaitLosses(beans, "web-2");
                var result = (CompositeData)
                        beans.invoke(new ObjectName(HEALTH), "dismissLostInstances", new Object[0], new String[0]);
                assertEquals("done", result.get("outcome"));
                awaitLosses(beans);
            }
        }
    }

    private static void awaitLosses(MBeanServerConnection beans, String... instances) {
        await().atMost(LaunchedServer.LONGEST)
                .ignoreException(InstanceNotFoundException.class)
                .untilAsserted(() -> assertEquals(
                        List.of(instances),
                        beans.getAttribute(new ObjectName(HEALTH), "Report")
                                .toString()
                                .lines()
                                .filter(line -> line.startsWith("instance-lost\t"))
                                .map(line -> line.split("\t", -1)[2])
                                .toList()));
    }

    /** Connects as JConsole does to a local process. */
    @SuppressWarnings("BanJNDI") // The test started that process.
    private static JMXConnector attach(Process instance) throws IOException, AttachNotSupportedException {
        VirtualMachine machine = VirtualMachine.attach(Long.toString(instance.pid()));
        try {
            return JMXConnectorFactory.connect(new JMXServiceURL(machine.startLocalManagementAgent()));
        } finally {
            machine.detach();
        }
    }
}
