package io.arewealive.jmx.bean;

import io.arewealive.Awa;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.OpenEmitter;
import io.arewealive.jmx.shape.StatusView;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.concurrent.ThreadFactory;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the MBeans of one instance in one MBean server.
 *
 * <p>The per-node MBeans are updated on every event, before the event's notification is sent. They are also updated
 * twice a second, because the node table can be replaced as a whole without an event.
 */
public final class Beans implements AutoCloseable {

    /** The default limit on the number of per-node MBeans. More MBeans slow down JMX clients. */
    public static final int MAX_NODE_BEANS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(Beans.class);
    private static final Duration UPDATE_INTERVAL = Duration.ofMillis(500);

    private final Awa awa;
    private final RegisteredBeans registry;
    private final NodeBeans nodeBeans;
    private final OpenEmitter<StatusView> clusterBean;
    private final OpenBean<?> healthBean;
    private final EventPolls eventPolls;
    private final OpenEmitter<?> eventsBean;
    private final AwaListener listener = this::onEvent;
    private final RepeatedTask updateTask;
    private BeanNames names;
    private ObjectName healthName;
    private boolean registered;
    private boolean closed;
    private String lastFailure = "";

    private Beans(Awa awa, MBeanServer server, int maxNodeBeans, ThreadFactory threads) {
        var latestStatus = new LatestStatus(awa);
        this.awa = awa;
        this.names = currentNames();
        this.healthName = names.ofHealth();
        this.registry = new RegisteredBeans(server);
        this.nodeBeans = new NodeBeans(awa.nodes(), latestStatus, registry, maxNodeBeans);
        this.clusterBean = ClusterBean.of(awa, latestStatus, nodeBeans::nodesWithoutBean);
        this.healthBean = HealthBean.of(awa);
        this.eventPolls = new EventPolls(awa.events());
        this.eventsBean = EventsBean.of(awa.events(), eventPolls);
        this.updateTask = new RepeatedTask(threads, UPDATE_INTERVAL, this::updateUnlessClosed);
    }

    /**
     * Registers the MBeans.
     *
     * @param threads creates the thread that monitors the node table
     * @throws IllegalStateException if one of the names is already registered; in that case, none of the new MBeans
     *     remains registered
     */
    public static Beans open(Awa awa, MBeanServer server, int maxNodeBeans, ThreadFactory threads) {
        var beans = new Beans(awa, server, maxNodeBeans, threads);
        try {
            beans.start();
        } catch (RuntimeException | Error e) {
            beans.close();
            throw e;
        }
        return beans;
    }

    /** Unregisters all MBeans. Idempotent. */
    @Override
    public void close() {
        awa.removeListener(listener);
        updateTask.close();
        eventPolls.close();
        synchronized (this) {
            closed = true;
            registry.removeAll();
        }
    }

    private synchronized void start() {
        update();
        awa.addListener(listener);
        updateTask.start();
    }

    private synchronized void updateUnlessClosed() {
        // Skip the update if the node table is unchanged and the Health MBean exists. An update is costly, because it
        // assembles a status to read the cluster and node names. Skipping it is safe, because these names change only
        // when the node table changes.
        if (!closed && !(nodeBeans.isCurrent() && registry.exists(healthName))) {
            tryUpdate();
        }
    }

    private void onEvent(Event event) {
        boolean ofCluster = event.stream() == EventStream.CLUSTER;
        ObjectName source;
        synchronized (this) {
            if (closed) {
                return;
            }
            updateUnlessClosed();
            source = names.of(ofCluster ? "Cluster" : "Events");
        }
        eventPolls.signalEvent();
        (ofCluster ? clusterBean : eventsBean).send(EventTypes.notification(source, event));
    }

    /**
     * Updates the MBeans. A failure is logged instead of thrown, so that the current event is still delivered. The
     * update is retried later.
     */
    private void tryUpdate() {
        try {
            update();
            lastFailure = "";
        } catch (RuntimeException e) {
            if (!lastFailure.equals(String.valueOf(e.getMessage()))) {
                lastFailure = String.valueOf(e.getMessage());
                LOG.warn(
                        "cluster={} node={} updating the MBeans failed: {}",
                        names.cluster(),
                        names.node(),
                        lastFailure);
            }
        }
    }

    private void update() {
        updateNames();
        if (!registered) {
            register();
        }
        registry.addIfAbsent(healthName, healthBean);
        nodeBeans.update(names);
    }

    /**
     * Unregisters all MBeans if the name of the cluster or node has changed, because both are part of every MBean name.
     */
    private void updateNames() {
        var current = currentNames();
        if (!current.equals(names)) {
            registry.removeAll();
            nodeBeans.reset();
            registered = false;
            names = current;
            healthName = names.ofHealth();
        }
    }

    private void register() {
        try {
            registry.add(names.of("Cluster"), clusterBean);
            registry.add(names.of("NodeTable"), NodeTableBean.of(awa));
            registry.add(names.of("KeyValue"), KeyValueBean.of(awa));
            registry.add(names.of("Events"), eventsBean);
            registry.add(names.of("Log"), LogBean.of(awa));
            registry.add(names.of("Config"), ConfigBean.of(awa));
            registry.add(names.of("Exec"), ExecBean.of(awa));
            registry.add(names.of("Heartbeat"), HeartbeatBean.of(awa));
            registry.add(names.of("Checks"), ChecksBean.of(awa));
            registry.add(names.of(PackagesBean.TYPE), PackagesBean.of(awa));
            registry.add(names.of(JobsBean.TYPE), JobsBean.of(awa));
            registry.add(
                    names.of("Failover"),
                    FailoverBean.of(
                            awa.failover(), () -> awa.status().sections().of(Section.DRIVERS)));
            registered = true;
        } catch (RuntimeException e) {
            registry.removeAll();
            nodeBeans.reset();
            throw e;
        }
    }

    private BeanNames currentNames() {
        var status = awa.status();
        return new BeanNames(status.cluster(), status.viewer());
    }
}
