package io.arewealive.benchmarks.cluster;

/**
 * How long a new member has taken until it served all data.
 *
 * @param totalMillis since the start of its process
 * @param copyMillis since it has logged that the cluster has accepted it
 */
public record JoinTime(double totalMillis, double copyMillis) {}
