package io.arewealive.core.settings.types;

/** How a cluster is bootstrapped. */
public enum Bootstrap {
    /** One node is configured to be the first. */
    EXPLICIT,
    /** The nodes of a list bootstrap the cluster together, as soon as a majority of the list is running. */
    SEEDS
}
