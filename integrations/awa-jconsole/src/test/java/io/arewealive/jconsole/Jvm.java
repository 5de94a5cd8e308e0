package io.arewealive.jconsole;

import io.arewealive.jmx.bean.Beans;
import io.arewealive.status.ClusterStatus;
import io.arewealive.testkit.fake.FakeAwa;
import java.util.ArrayList;
import java.util.List;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;

/** An MBean server with the real MBeans of some nodes. */
final class Jvm implements AutoCloseable {

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final List<Beans> started = new ArrayList<>();

    MBeanServer server() {
        return server;
    }

    Beans start(FakeAwa awa) {
        Beans beans = Beans.open(awa, server, 10, Thread::new);
        started.add(beans);
        return beans;
    }

    /** Starts a node that keeps reporting this status. */
    FakeAwa start(ClusterStatus status) {
        var awa = new FakeAwa(status.cluster(), status.viewer());
        awa.showStatus(() -> status);
        start(awa);
        return awa;
    }

    Reading read() {
        return new ClusterReader(server).read(null);
    }

    @Override
    public void close() {
        started.forEach(Beans::close);
    }
}
