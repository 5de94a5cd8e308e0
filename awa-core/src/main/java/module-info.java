/**
 * The implementation of {@code io.arewealive.api}. It is open because JGroups and JPA access its classes by reflection.
 */
// The suppressed warnings have these causes:
// - requires-automatic: JGroups declares only its module name.
// - module: packages are exported to awa-test, which is built after this module.
@SuppressWarnings({"requires-automatic", "module"})
open module io.arewealive.core {
    requires transitive io.arewealive.api;
    requires jakarta.json;
    requires java.management;
    requires jdk.management;
    requires org.jgroups;
    requires org.slf4j;
    requires org.eclipse.parsson;
    requires static jakarta.mail;
    requires static jakarta.persistence;
    requires static org.apache.commons.configuration2;
    requires static org.eclipse.angus.mail;
    requires static org.eclipse.persistence.jpa;
    requires static org.hsqldb;
    requires static org.jspecify;

    exports io.arewealive.core.base.values to
            io.arewealive.test;
    exports io.arewealive.core.consensus to
            io.arewealive.test;
    exports io.arewealive.core.consensus.health to
            io.arewealive.test;
    exports io.arewealive.core.consensus.keyvalue to
            io.arewealive.test;
    exports io.arewealive.core.consensus.state to
            io.arewealive.test;
    exports io.arewealive.core.failover.jobs to
            io.arewealive.test;
    exports io.arewealive.core.failover.leadership.rules to
            io.arewealive.test;
    exports io.arewealive.core.failover.jobs.rules to
            io.arewealive.test;
    exports io.arewealive.core.failover.lease.rules to
            io.arewealive.test;
    exports io.arewealive.core.records to
            io.arewealive.test;
    exports io.arewealive.core.remedy to
            io.arewealive.test;

    uses io.arewealive.core.settings.ProbeCatalogue;
    uses io.arewealive.failover.DriverProvider;
    uses io.arewealive.heartbeat.ProbeProvider;
    uses io.arewealive.spi.NodeExtension;

    provides io.arewealive.AwaProvider with
            io.arewealive.core.node.CoreProvider;
    provides io.arewealive.failover.DriverProvider with
            io.arewealive.core.failover.hook.LogDriver.Provider,
            io.arewealive.core.failover.hook.ScriptDriver.Provider,
            io.arewealive.core.failover.hook.WebhookDriver.Provider;
    provides io.arewealive.core.settings.ProbeCatalogue with
            io.arewealive.core.fleet.probe.BuiltInProbes;
}
