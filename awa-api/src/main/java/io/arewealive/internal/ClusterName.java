package io.arewealive.internal;

/** Implemented by a node that may not have started yet. Reading the name from its status would start it. */
public interface ClusterName {

    /** Returns the name of the cluster. */
    String clusterName();
}
