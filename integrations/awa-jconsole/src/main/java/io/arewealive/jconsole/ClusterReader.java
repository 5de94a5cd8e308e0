package io.arewealive.jconsole;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.management.AttributeNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import org.jspecify.annotations.Nullable;

/**
 * Reads the MBeans of a node, using only calls that a read-only login may make. The calls block, so keep them off the
 * event thread.
 */
final class ClusterReader {

    private static final String CLUSTER_BEANS = "io.arewealive:type=Cluster,cluster=*,node=*";
    private static final int MAX_NODES = 100;
    private static final int MAX_EVENTS = 20;

    private final MBeanServerConnection beans;

    ClusterReader(MBeanServerConnection beans) {
        this.beans = beans;
    }

    /** Reads the selected node, or the first node if none is selected. A failure is part of the result. */
    Reading read(@Nullable NodeName selected) {
        List<NodeName> nodes = List.of();
        NodeName node = selected;
        try {
            nodes = findNodes();
            if (node == null && !nodes.isEmpty()) {
                node = nodes.get(0);
            }
            return read(nodes, node);
        } catch (IOException e) {
            return Reading.unreachable(node);
        } catch (JMException | RuntimeException e) {
            return Reading.unreadable(nodes, node, e);
        }
    }

    private Reading read(List<NodeName> nodes, @Nullable NodeName node) throws IOException, JMException {
        if (node == null) {
            return Reading.failed(
                    nodes,
                    null,
                    Verdict.NO_NODE,
                    "This JVM has no AWA MBeans. Connect to an AWA server, or to an application that has started"
                            + " a node and has awa-jmx on its class path.");
        }
        if (!nodes.contains(node)) {
            return Reading.failed(
                    nodes,
                    node,
                    Verdict.NO_NODE,
                    "Node " + node + " has stopped or was renamed. Check the log of this JVM, or view another node.");
        }
        // A single call returns all attributes from the same status.
        var status = new Items(beans.getAttributes(node.clusterBean(), StatusText.ATTRIBUTES.toArray(String[]::new)));
        return new Reading(nodes, node, StatusText.headline(status), StatusText.view(status, events(node)));
    }

    private List<NodeName> findNodes() throws IOException, JMException {
        return beans.queryNames(new ObjectName(CLUSTER_BEANS), null).stream()
                .sorted()
                .limit(MAX_NODES)
                .map(NodeName::new)
                .toList();
    }

    /** Returns the recent cluster events, newest first. Unreadable events do not hide the status. */
    private List<String> events(NodeName node) throws IOException {
        try {
            List<String> lines = new ArrayList<>();
            for (CompositeData event : recentEvents(node.eventsBean())) {
                lines.add(StatusText.event(new Items(event)));
            }
            Collections.reverse(lines);
            return lines;
        } catch (SecurityException e) {
            return List.of("The events cannot be read, because this JMX user may not call operations.");
        } catch (JMException | RuntimeException e) {
            return List.of("The events cannot be read: " + e);
        }
    }

    private CompositeData[] recentEvents(ObjectName bean) throws IOException, JMException {
        try {
            return (CompositeData[]) beans.getAttribute(bean, "RecentClusterEvents");
        } catch (AttributeNotFoundException e) { // the node runs an older version of AWA
            long last = (Long) beans.getAttribute(bean, "LastCluster");
            Object[] arguments = {"cluster", Math.max(0, last - MAX_EVENTS), MAX_EVENTS};
            String[] signature = {String.class.getName(), Long.class.getName(), Integer.class.getName()};
            return (CompositeData[]) beans.invoke(bean, "since", arguments, signature);
        }
    }
}
