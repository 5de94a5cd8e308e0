package io.arewealive.core.consensus.machine.context;

import io.arewealive.node.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** The nodes with which this one communicates. */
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

    /** Returns the view without this node. */
    public List<NodeId> otherNodes() {
        return otherNodes;
    }

    /** Returns whether this node monitors only its neighbours. */
    public boolean isLargeCluster() {
        return isLargeCluster;
    }

    /** Returns whether the cluster is too large for a view. The view then contains only this node. */
    public boolean isViewSuspended() {
        return isViewSuspended;
    }

    /** Returns whether this node of a large cluster has agreed with the log for a while, so that its neighbours monitor it as it monitors them. */
    public boolean hasSettledNeighbours() {
        return hasSettledNeighbours;
    }

    public List<NodeId> selectedReceivers() {
        return selectedReceivers;
    }

    /** Returns the nodes from which this one should pull the log. */
    public List<NodeId> preferredUpstreams() {
        return preferredUpstreams;
    }

    public List<NodeId> heartbeatReceivers() {
        return isLargeCluster ? selectedReceivers : allReceivers;
    }
}
