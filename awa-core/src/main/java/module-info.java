/** The implementation of {@code io.arewealive.api}. It is open because JGroups and JPA access its classes by reflection. */
@SuppressWarnings("requires-automatic") // JGroups and cron-utils declare only their module names
open module io.arewealive.core {
    requires transitive io.arewealive.api;
    requires com.cronutils;
    requires jakarta.json;
    requires java.management;
    requires jdk.management;
    requires org.jgroups;
    requires org.slf4j;
    requires org.eclipse.parsson;
    requires static jakarta.persistence;
    requires static org.apache.commons.configuration2;
    requires static org.eclipse.persistence.jpa;
    requires static org.hsqldb;
    requires static org.jspecify;

    uses io.arewealive.face.Face;
    uses io.arewealive.failover.DriverProvider;
    uses io.arewealive.heartbeat.ProbeProvider;

    provides io.arewealive.AwaProvider with
            io.arewealive.core.node.CoreProvider;
    provides io.arewealive.failover.DriverProvider with
            io.arewealive.core.failover.hook.LogDriver.Provider,
            io.arewealive.core.failover.hook.ScriptDriver.Provider,
            io.arewealive.core.failover.hook.WebhookDriver.Provider;
    provides io.arewealive.heartbeat.ProbeProvider with
            io.arewealive.core.monitoring.probe.CertificateProbe.Provider,
            io.arewealive.core.monitoring.probe.CommandProbe.Provider,
            io.arewealive.core.monitoring.probe.FileProbe.Contains,
            io.arewealive.core.monitoring.probe.FileProbe.Exists,
            io.arewealive.core.monitoring.probe.HttpProbe.Provider,
            io.arewealive.core.monitoring.probe.JdbcProbe.Provider,
            io.arewealive.core.monitoring.probe.ProcessProbe.Provider,
            io.arewealive.core.monitoring.probe.ProcessProbe.Running,
            io.arewealive.core.monitoring.probe.CapacityProbe.Disk,
            io.arewealive.core.monitoring.probe.CapacityProbe.Inodes,
            io.arewealive.core.monitoring.probe.CapacityProbe.Memory,
            io.arewealive.core.monitoring.probe.LoadProbe.Clock,
            io.arewealive.core.monitoring.probe.LoadProbe.Jvm,
            io.arewealive.core.monitoring.probe.LoadProbe.Load,
            io.arewealive.core.monitoring.probe.TcpProbe.Memcached,
            io.arewealive.core.monitoring.probe.TcpProbe.Plain,
            io.arewealive.core.monitoring.probe.TcpProbe.Redis,
            io.arewealive.core.monitoring.probe.TcpProbe.Ssh;
}
