package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * The settings of a node that finds the other nodes through a database.
 *
 * @param recover whether the cluster continues without an operator after it has lost its quorum
 * @param timeout computes, from the cluster-wide settings, how long a node may be silent before it counts as gone; more
 *     than twice the lease
 * @param hasReceivers tells whether this node currently has an alert receiver
 * @param isInProcess tells whether the database runs inside this process; valid once the table has been read
 * @param lineage the lineage that was stored in the data directory at startup
 */
public record DiscoverySetup(
        QuorumSetting quorum,
        boolean recover,
        Function<Map<String, String>, Duration> timeout,
        BooleanSupplier hasReceivers,
        BooleanSupplier isInProcess,
        Optional<Lineage> lineage) {}
