package io.arewealive.jmx;

import io.arewealive.jmx.RemoteAwaException.Reason;
import io.arewealive.jmx.bean.BeanNames;
import java.io.IOException;
import java.util.Hashtable;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.MBeanServerConnection;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;

/** Finds the MBeans of one of the nodes that a JVM runs. */
final class BeanSearch {

    /** Requires that the JVM runs exactly one node. */
    static final BeanSearch ONLY_NODE = new BeanSearch(Optional.empty());

    private final Optional<BeanNames> wanted;

    private BeanSearch(Optional<BeanNames> wanted) {
        this.wanted = wanted;
    }

    /** Selects the JVM's node in this cluster. The node name matters only if the JVM runs several such nodes. */
    static BeanSearch of(String cluster, String node) {
        return new BeanSearch(Optional.of(new BeanNames(cluster, node)));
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
            found = select(found, wanted.get(), server);
        }
        if (found.size() > 1) {
            throw new RemoteAwaException(
                    Reason.NO_NODE,
                    server + " runs several nodes, and the client cannot tell which one to use: "
                            + new TreeSet<>(found));
        }
        return found.iterator().next();
    }

    private static Set<ObjectName> select(Set<ObjectName> found, BeanNames wanted, String server) {
        ObjectName exact = wanted.of("Cluster");
        if (found.contains(exact)) {
            return Set.of(exact);
        }
        Set<ObjectName> ofCluster = found.stream()
                .filter(name -> exact.getKeyProperty("cluster").equals(name.getKeyProperty("cluster")))
                .collect(Collectors.toSet());
        if (ofCluster.isEmpty()) {
            throw new RemoteAwaException(
                    Reason.NO_NODE,
                    server + " responds, but its node of the cluster " + wanted.cluster()
                            + " has stopped or has JMX disabled (awa.jmx.enabled)");
        }
        return ofCluster;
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
