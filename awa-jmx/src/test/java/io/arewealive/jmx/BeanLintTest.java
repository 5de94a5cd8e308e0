package io.arewealive.jmx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Examples;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.management.MBeanOperationInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

class BeanLintTest {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    @Test
    void allBeansPass() throws Exception {
        try (var extension = new JmxExtension().open(FakeContext.of(FakeAwa.threeNodes(), MBeanServer.class, server))) {
            assertEquals(List.of(), BeanLint.check(server, "io.arewealive:*"));
            assertEquals(
                    3,
                    server.queryNames(new ObjectName("io.arewealive:type=Node,*"), null)
                            .size(),
                    extension.toString());
        }
    }

    /** The role monitor may invoke exactly these. */
    @Test
    @SuppressWarnings("try") // the beans only need to be registered
    void onlyQueriesAreDeclaredToReturnInformation() throws Exception {
        FakeAwa awa = FakeAwa.threeNodes();
        awa.updateStatus(Examples::addTo);
        Set<String> queries = new TreeSet<>();
        try (var extension = new JmxExtension().open(FakeContext.of(awa, MBeanServer.class, server))) {
            for (ObjectName name : server.queryNames(new ObjectName("io.arewealive:*"), null)) {
                Stream.of(server.getMBeanInfo(name).getOperations())
                        .filter(each -> each.getImpact() == MBeanOperationInfo.INFO)
                        .forEach(each -> queries.add(name.getKeyProperty("type") + "." + each.getName()));
            }
        }
        assertEquals(
                "Checks.follow Cluster.askStatus Events.since KeyValue.changes KeyValue.fateOf KeyValue.get KeyValue.list"
                        + " KeyValue.listLeases KeyValue.newCommandId NodeTable.changesSince NodeTable.fateOf NodeTable.newCommandId",
                String.join(" ", queries));
    }

    @Test
    void detectsMissingDescriptionsAndTypes() throws Exception {
        server.registerMBean(
                new StandardMBean(new Careless() {}, Careless.class), new ObjectName("io.arewealive:kind=x"));

        var findings = String.join("\n", BeanLint.check(server, "io.arewealive:*"));

        assertTrue(findings.contains("no key type"), findings);
        assertTrue(findings.contains("attribute Count: the JDK's description"), findings);
        assertTrue(findings.contains("attribute Count: no open type"), findings);
        assertTrue(findings.contains("operation run: impact unknown"), findings);
        assertTrue(findings.contains("parameter p1: no real name"), findings);
    }

    @Test
    void detectsNumberWithoutUnitsAndFailingGetter() throws Exception {
        server.registerMBean(new PlantedBean(), new ObjectName("io.arewealive:type=Planted"));

        var findings = String.join("\n", BeanLint.check(server, "io.arewealive:*"));

        assertTrue(findings.contains("attribute Bare: a number without units"), findings);
        assertTrue(findings.contains("attribute Bare: no description"), findings);
        assertTrue(findings.contains("attribute Broken: reading fails"), findings);
    }

    /** An MBean without any description. */
    public interface Careless {

        default int getCount() {
            return 1;
        }

        default void run(String what) {}
    }
}
