package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.leadership.LeadershipStates;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.simulation.StoreCommands;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;

/**
 * Runs the rules of node a with the real store, and reports each decision with its second. The lease is 40 s, so the tenure is 36 s and renewals
 * follow every 9 s. The rules are evaluated only after an event and at their deadline.
 */
abstract class TenureFixture {
    static final long SECOND = 1_000_000_000;
    static final long START = 100_000 * SECOND;
    static final Duration LEASE = Duration.ofSeconds(40);
    static final String TASK = "task";
    static final Outcome UNKNOWN = new Outcome.Unknown(CommandId.madeAt(0), "no answer");

    final KvState store = new KvState();
    final LeadershipRules rules = new LeadershipRules(2, "own proof", new LeaseTiming(LEASE));
    private final List<LeadershipDecision> decided = new ArrayList<>();
    final Set<Class<?>> lost = new HashSet<>();
    final Set<Class<?>> unanswered = new HashSet<>();
    /** The nodes, in the notation of {@link Elections#of}. */
    String nodes = "a b";

    boolean hasQuorum = true;
    boolean isComplete = true;
    boolean isAnswering = true;
    long nanos = START;

    TenureFixture() {
        rules.enter(TASK, 0, true);
        rules.hasWork(TASK, true);
    }

    /** The other candidate comes first, but neither claims nor preempts. */
    String behindAnother(int second) {
        rules.enter(TASK, 0, false);
        addCandidate(TASK, "b+");
        return until(second);
    }

    void addCandidate(String name, String word) {
        apply(LeadershipCommands.command(
                new LeadershipDecision.Enter(0, LEASE, new TreeMap<>(Map.of(name, Elections.candidate(word))))));
    }

    void holdElsewhere(String name, char node, long start) {
        apply(LeadershipCommands.command(
                new LeadershipDecision.Claim(0, LEASE, name, Elections.holder(node, start), LEASE, Optional.empty())));
    }

    /** Returns the decisions before this second, except for candidacies. */
    String until(int second) {
        long end = START + second * SECOND;
        var text = new StringJoiner(", ");
        decided.clear();
        for (int steps = 0; nanos < end; steps++) {
            assertTrue(steps < 200, "busy loop");
            List<LeadershipDecision> decisions = rules.decide(
                    new ClusterSnapshot(
                            Elections.id('a'),
                            "a",
                            isComplete,
                            states(),
                            Elections.of(nodes).nodes(),
                            hasQuorum),
                    nanos,
                    Instant.EPOCH);
            decisions.forEach(decision -> execute(decision, text));
            if (decisions.stream().noneMatch(LeadershipDecision.Write.class::isInstance)) {
                nanos = Math.min(end, Math.max(nanos, rules.deadlineNanos()));
            }
        }
        return text.toString();
    }

    private void execute(LeadershipDecision decision, StringJoiner text) {
        decided.add(decision);
        Class<?> type = decision.getClass();
        if (type != LeadershipDecision.Enter.class && type != LeadershipDecision.Withdraw.class) {
            text.add((nanos - START) / SECOND + " " + type.getSimpleName()
                    + (decision instanceof LeadershipDecision.Lead lead
                            ? " until " + (lead.untilNanos() - START) / SECOND
                            : ""));
        }
        if (decision instanceof LeadershipDecision.Write write
                && (isAnswering || write instanceof LeadershipDecision.Enter)) {
            Outcome outcome = lost.contains(type) ? UNKNOWN : apply(LeadershipCommands.command(write));
            rules.written(write.number(), unanswered.contains(type) ? UNKNOWN : outcome, nanos);
        }
    }

    Outcome apply(Command command) {
        return StoreCommands.apply(command, store, new WriteContext("", 0, 1 << 20, change -> {}, lease -> {}))
                .outcome(CommandId.madeAt(0), false);
    }

    private SortedMap<String, ClusterSnapshot.LeadershipState> states() {
        return LeadershipStates.of(RecordSnapshot.of(store)).leaderships();
    }

    ClusterSnapshot.LeadershipState state() {
        return states().get(TASK);
    }

    <T> T first(Class<T> type) {
        return decided.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }
}
