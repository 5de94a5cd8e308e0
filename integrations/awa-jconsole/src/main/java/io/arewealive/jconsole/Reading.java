package io.arewealive.jconsole;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of one attempt to read a node's MBeans.
 *
 * @param nodes the nodes that were found in the JVM
 * @param node the node that was read; null if no node has been selected or found
 * @param headline the health of the cluster, or the reason why there is no view
 * @param view the status; null if the attempt failed
 */
record Reading(
        List<NodeName> nodes,
        @Nullable NodeName node,
        Headline headline,
        @Nullable ClusterView view) {

    static Reading failed(List<NodeName> nodes, @Nullable NodeName node, Verdict verdict, String text) {
        return new Reading(nodes, node, new Headline(verdict, text), null);
    }

    static Reading unreachable(@Nullable NodeName node) {
        return failed(
                List.of(),
                node,
                Verdict.UNREACHABLE,
                "The connection to the JVM is lost, so the health of the cluster is unknown."
                        + " Check that the process is running, and connect again or connect to another node.");
    }

    static Reading unreadable(List<NodeName> nodes, @Nullable NodeName node, Throwable cause) {
        return failed(
                nodes,
                node,
                Verdict.UNKNOWN,
                "The status cannot be read: " + cause + ". Check the node's log and the permissions of your JMX user.");
    }
}
