package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.failover.leadership.rules.LeadershipRules;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordCache;
import io.arewealive.node.NodeId;
import io.arewealive.status.Fitness;
import io.arewealive.testkit.Effort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A leader and the real store while {@code awa.lease} changes at random, and changes of the lease are applied or answered late. */
class LeaseChangeTest {

    private static final NodeId SELF = new NodeId(new UUID(1, 1));
    private static final long MILLI = 1_000_000;

    private final KvState store = new KvState();
    private final RecordCache records = new RecordCache();
    private final LeadershipRules rules = new LeadershipRules(1, "", new LeaseTiming(Duration.ofSeconds(2)));
    private final TreeMap<Long, List<Runnable>> agenda = new TreeMap<>();
    private final Random random = new Random();
    private long nanos;
    private long grantedUntilNanos;
    private long believedUntilNanos;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Effort.of(10, 300));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void leaderStaysAndNeverReliesOnMoreThanTheStoreGrants(int seed) {
        random.setSeed(seed);
        rules.enter("import", 0, false);
        Duration lease = Duration.ZERO;
        for (int change = 0; change < 20; change++) {
            run(random.nextInt(1, 20_000));
            lease = Duration.ofSeconds(List.of(2, 5, 15).get(random.nextInt(3)));
            rules.setTiming(new LeaseTiming(lease));
        }
        run(150_000);

        assertEquals(lease, store.leases(1).get(0).timeToLive());
        assertTrue(believedUntilNanos - nanos > lease.toNanos() / 2);
    }

    private void run(int millis) {
        for (long end = nanos + millis * MILLI; nanos < end; nanos += 50 * MILLI) {
            while (!agenda.isEmpty() && agenda.firstKey() <= nanos) {
                agenda.pollFirstEntry().getValue().forEach(Runnable::run);
            }
            var snapshot = new ClusterSnapshot(
                    SELF,
                    "a",
                    true,
                    LeadershipStates.of(records.snapshot()).leaderships(),
                    Map.of(SELF, new ClusterSnapshot.ObservedNode("a", true, true, false, false, Fitness.UNKNOWN)),
                    true);
            rules.decide(snapshot, nanos, Instant.EPOCH).forEach(this::execute);
            assertTrue(believedUntilNanos <= grantedUntilNanos, "the leader relies on a lease that may have expired");
        }
    }

    private void execute(LeadershipDecision decision) {
        if (decision instanceof LeadershipDecision.Lead lead) {
            believedUntilNanos = Math.max(believedUntilNanos, lead.untilNanos());
            return;
        }
        LeadershipDecision.Write write = assertInstanceOf(LeadershipDecision.Write.class, decision);
        Command command = LeadershipCommands.command(write);
        int maxMillis = command instanceof Command.ChangeLease && random.nextBoolean() ? 20_000 : 100;
        after(maxMillis, () -> {
            Outcome outcome = apply(command).outcome(CommandId.madeAt(0), false);
            after(maxMillis, () -> rules.written(write.number(), outcome, nanos));
        });
    }

    private CommandResult apply(Command command) {
        var context = new WriteContext(
                "",
                0,
                1 << 20,
                records::changed,
                lease -> grantedUntilNanos =
                        nanos + store.term(lease).orElseThrow().millis() * MILLI);
        if (command instanceof Command.ChangeLease change) {
            return store.changeLease(change.key(), change.revision(), change.millis(), context);
        }
        return store.apply(
                command instanceof Command.WriteAndPublish both ? both.write() : ((Command.Write) command).write(),
                context);
    }

    private void after(int maxMillis, Runnable action) {
        agenda.computeIfAbsent(nanos + random.nextInt(maxMillis) * MILLI, unused -> new ArrayList<>())
                .add(action);
    }
}
