package io.arewealive.core.consensus.machine.context;

import io.arewealive.node.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The nodes with which this node communicates. */
public final class Topology {
    private Set<NodeId> view = Set.of();
    private List<NodeId> otherNodes = List.of();
    private List<NodeId> allReceivers = List.of();
    private List<NodeId> selectedReceivers = List.of();
    private List<NodeId> preferredUpstreams = List.of();
    private boolean isLargeCluster;
    private boolean isViewSuspended;
    private boolean hasSettledNeighbours;

    void viewChanged(Set<NodeId> members, NodeId self) {
        view = members;
        otherNodes = members.stream().filter(node -> !node.equals(self)).toList();
    }

    public void sizeDetermined(boolean isLarge) {
        isLargeCluster = isLarge;
    }

    public void suspendView() {
        isViewSuspended = true;
    }

    public void resumeView() {
        assert isViewSuspended : "the view is not suspended";
        isViewSuspended = false;
    }

    /** Sets the nodes that receive heartbeats while the cluster is small. */
    public void runningNodesFound(Collection<NodeId> nodes) {
        allReceivers = List.copyOf(nodes);
    }

    /** Sets the nodes that receive heartbeats while the cluster is large. */
    public void neighboursSelected(Collection<NodeId> nodes) {
        selectedReceivers = List.copyOf(nodes);
    }

    public void neighboursSettled(boolean areSettled) {
        hasSettledNeighbours = areSettled;
    }

    public void upstreamsAssigned(List<NodeId> nodes) {
        assert nodes.isEmpty() || isLargeCluster : "tiers in a small cluster";
        preferredUpstreams = nodes;
    }

    /** Returns the members of the network view. */
    public Set<NodeId> view() {
        return view;
    }

    /** Returns the members of the network view other than this node. */
    public List<NodeId> otherNodes() {
        return otherNodes;
    }

    /** Returns true if the cluster is so large that this node monitors only its neighbors. */
    public boolean isLargeCluster() {
        return isLargeCluster;
    }

    /** Returns true if the cluster is too large for a JGroups view. The view then contains only this node. */
    public boolean isViewSuspended() {
        return isViewSuspended;
    }

    /**
     * Returns true if monitoring in a large cluster is mutual: the neighbors that this node monitors also monitor this
     * node. This is assumed once the node states that this node observes have matched the states in the log for a
     * while.
     */
    public boolean hasSettledNeighbours() {
        return hasSettledNeighbours;
    }

    public List<NodeId> selectedReceivers() {
        return selectedReceivers;
    }

    /** Returns the nodes from which this node should pull the log. */
    public List<NodeId> preferredUpstreams() {
        return preferredUpstreams;
    }

    public List<NodeId> heartbeatReceivers() {
        return isLargeCluster ? selectedReceivers : allReceivers;
    }
}
