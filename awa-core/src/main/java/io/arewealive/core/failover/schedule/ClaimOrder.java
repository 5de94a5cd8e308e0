package io.arewealive.core.failover.schedule;

import io.arewealive.internal.NextRun;
import io.arewealive.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.zip.CRC32;

/** Gives the nodes different short delays for each run, so that usually one node claims it, and not always the same one. */
final class ClaimOrder {
    private static final long TURN_MILLIS = 40;
    private static final int MAX_TURNS = 10;

    private ClaimOrder() {}

    static Duration delay(String job, NextRun run, JobSnapshot snapshot) {
        long own = rank(job, run, snapshot.self());
        long turn = snapshot.nodes().keySet().stream()
                .filter(node -> snapshot.isOnline(node) && rank(job, run, node) < own)
                .count();
        return Duration.ofMillis(TURN_MILLIS * Math.min(MAX_TURNS, turn));
    }

    private static long rank(String job, NextRun run, NodeId node) {
        var hash = new CRC32();
        hash.update((job + run.at() + node).getBytes(StandardCharsets.UTF_8));
        return hash.getValue();
    }
}
