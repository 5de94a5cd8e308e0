package io.arewealive.test;

import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which node holds one leadership: this node, the simulated other node, or none. Callers must hold the node's
 * monitor.
 */
final class Election {

    static final String REASON = "the test decides the leader";

    private final String name;
    private final NodeContext node;
    private final TaskThreads threads;
    private final EventListeners events;
    private Optional<Candidacy> candidacy = Optional.empty();
    private Optional<Leader> leader = Optional.empty();
    private String previousLeader = "";
    private boolean isHeldElsewhere;
    private Instant pausedUntil = Instant.MIN;

    private record Leader(String node, long token, Instant since) {}

    Election(String name, NodeContext node, TaskThreads threads, EventListeners events) {
        this.name = name;
        this.node = node;
        this.threads = threads;
        this.events = events;
    }

    Leadership join() {
        if (candidacy.isEmpty()) {
            candidacy = Optional.of(new Candidacy(name, this, node, threads));
            decide();
        }
        return candidacy.orElseThrow();
    }

    void withdraw() {
        candidacy.ifPresent(Candidacy::withdrawn);
        candidacy = Optional.empty();
        pausedUntil = Instant.MIN;
        decide();
    }

    /** Gives up the leadership, and claims it again after the pause. */
    void resign(Duration pause) {
        setLeader(Optional.empty());
        pausedUntil = node.clock.instant().plus(pause);
        node.clock.at(pausedUntil, this::decide);
        decide();
    }

    boolean isHeldElsewhere() {
        return isHeldElsewhere;
    }

    void setHeldElsewhere(boolean elsewhere) {
        isHeldElsewhere = elsewhere;
        decide();
    }

    /** Determines which node should be the leader now, and changes the leader if necessary. */
    void decide() {
        Optional<String> winner = winner();
        if (!winner.equals(leaderName())) {
            setLeader(winner.map(elected -> new Leader(elected, node.nextToken(), node.clock.instant())));
        }
    }

    private Optional<String> winner() {
        if (!node.hasQuorum()) {
            return Optional.empty();
        }
        if (isHeldElsewhere) {
            return Optional.of(InMemoryAwa.OTHER_NODE);
        }
        boolean isAvailable = candidacy.isPresent() && !node.clock.instant().isBefore(pausedUntil);
        return isAvailable ? Optional.of(InMemoryAwa.NODE) : Optional.empty();
    }

    private void setLeader(Optional<Leader> next) {
        leader = next;
        long ownToken = next.filter(elected -> elected.node().equals(InMemoryAwa.NODE))
                .map(Leader::token)
                .orElse(0L);
        candidacy.ifPresent(own -> own.setToken(ownToken));
        next.ifPresent(elected -> {
            events.elected(name, elected.node(), previousLeader);
            previousLeader = elected.node();
        });
    }

    Optional<String> leaderName() {
        return leader.map(Leader::node);
    }

    /** Returns the status; empty if there is no candidate. */
    Optional<LeadershipStatus> status() {
        List<String> candidates = new ArrayList<>();
        if (isHeldElsewhere) {
            candidates.add(InMemoryAwa.OTHER_NODE);
        }
        candidacy.ifPresent(own -> candidates.add(InMemoryAwa.NODE));
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new LeadershipStatus(
                name,
                leaderName(),
                leader.stream().mapToLong(Leader::token).findAny(),
                leader.map(Leader::since),
                candidates,
                leader.isPresent() ? List.of(REASON) : List.of(),
                node.hasQuorum() ? Optional.empty() : Optional.of("no quorum"),
                Optional.empty()));
    }
}
