import com.sun.tools.attach.VirtualMachine;
import java.util.List;
import javax.management.ObjectName;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;

/** Attaches to a process as JConsole does, and prints the attributes that docs/tutorial-monitoring.md names. */
class HealthBean {
    public static void main(String... args) throws Exception {
        var url = new JMXServiceURL(VirtualMachine.attach(args[0]).startLocalManagementAgent());
        var health = new ObjectName("io.arewealive:type=Health,cluster=shop");
        try (var connector = JMXConnectorFactory.connect(url)) {
            for (String name : List.of("HealthStatus", "NodesOnline", "Problem", "Remedy")) {
                System.out.print(name + "=" + connector.getMBeanServerConnection().getAttribute(health, name) + " ");
            }
        }
    }
}
