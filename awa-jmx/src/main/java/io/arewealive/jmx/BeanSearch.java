package io.arewealive.jmx;

import io.arewealive.jmx.RemoteAwaException.Reason;
import io.arewealive.jmx.bean.BeanNames;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.util.Hashtable;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServerConnection;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** Finds the MBeans of one of the nodes that a JVM runs. */
final class BeanSearch {

    /** Requires that the JVM runs exactly one node. */
    static final BeanSearch ONLY_NODE = new BeanSearch(Optional.empty());

    private final Optional<Supplier<NodeId>> wanted;

    private BeanSearch(Optional<Supplier<NodeId>> wanted) {
        this.wanted = wanted;
    }

    /** Selects a node by its id, which is requested again for every search. */
    static BeanSearch of(Supplier<NodeId> node) {
        return new BeanSearch(Optional.of(node));
    }

    /** Returns the name of the MBean of type Cluster. */
    ObjectName cluster(MBeanServerConnection connection, String server) throws IOException {
        Set<ObjectName> found = connection.queryNames(pattern(), null);
        if (found.isEmpty()) {
            throw new RemoteAwaException(
                    Reason.NO_NODE,
                    server + " responds, but runs no AWA node, or one with JMX disabled" + " (awa.jmx.enabled)");
        }
        if (wanted.isPresent()) {
            return select(connection, found, currentId(wanted.get()), server);
        }
        if (found.size() > 1) {
            throw new RemoteAwaException(
                    Reason.NO_NODE,
                    server + " runs several nodes, and the client cannot tell which one to use: "
                            + new TreeSet<>(found));
        }
        return found.iterator().next();
    }

    private static NodeId currentId(Supplier<NodeId> node) {
        try {
            return node.get();
        } catch (RuntimeException e) {
            throw new RemoteAwaException(Reason.NO_NODE, String.valueOf(e.getMessage()), e);
        }
    }

    private static ObjectName select(
            MBeanServerConnection connection, Set<ObjectName> found, NodeId node, String server) throws IOException {
        for (ObjectName cluster : found) {
            if (belongsTo(connection, cluster, node)) {
                return cluster;
            }
        }
        throw new RemoteAwaException(
                Reason.NO_NODE,
                server + " responds, but the node " + node + " has stopped or has JMX disabled (awa.jmx.enabled)");
    }

    private static boolean belongsTo(MBeanServerConnection connection, ObjectName cluster, NodeId node)
            throws IOException {
        try {
            return node.toString().equals(connection.getAttribute(cluster, "NodeId"));
        } catch (JMException | JMRuntimeException e) {
            return false; // the MBean's node has stopped since the query
        }
    }

    /** Returns the name of the MBean of another type that belongs to the same node. */
    @SuppressWarnings("JdkObsolete") // the JDK's constructor takes a Hashtable
    static ObjectName sibling(ObjectName cluster, String type) {
        var keys = new Hashtable<>(cluster.getKeyPropertyList());
        keys.put("type", type);
        try {
            return ObjectName.getInstance(cluster.getDomain(), keys);
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException("no valid name for the MBean " + type + " of the node of " + cluster, e);
        }
    }

    private static ObjectName pattern() {
        try {
            return ObjectName.getInstance(BeanNames.DOMAIN + ":type=Cluster,*");
        } catch (MalformedObjectNameException e) {
            throw new IllegalStateException("invalid pattern for MBeans of type Cluster", e);
        }
    }
}
