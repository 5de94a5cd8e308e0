package io.arewealive.core.settings.types;

/** How a cluster is bootstrapped. */
public enum Bootstrap {
    /** One node is configured to be the first. */
    EXPLICIT,
    /** The nodes in {@code awa.join} bootstrap the cluster together, as soon as a majority of them are running. */
    SEEDS
}
