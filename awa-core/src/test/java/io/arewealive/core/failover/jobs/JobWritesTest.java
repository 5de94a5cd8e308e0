package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class JobWritesTest {
    private static final long MILLI = 1_000_000;

    private final List<Command> commands = new ArrayList<>();
    private final List<Consumer<Outcome>> replies = new ArrayList<>();
    private final List<Long> answered = new ArrayList<>();
    private final JobWrites writes = new JobWrites(
            (command, then) -> {
                commands.add(command);
                replies.add(then);
            },
            (outcome, number) -> answered.add(number));
    private final JobDecision.ClaimRun claim = realClaim();
    private long lastNumber;

    private static JobDecision.ClaimRun realClaim() {
        var cluster = new JobCluster();
        cluster.a.register(Schedule.every(Duration.ofHours(1)), JobOptions.DEFAULT);
        cluster.run(1_000);
        cluster.runAt(1);
        return cluster.a.decided(JobDecision.ClaimRun.class).get(0);
    }

    private void claim(int count, long millis) {
        for (int i = 0; i < count; i++) {
            writes.add(
                    new JobDecision.ClaimRun(++lastNumber, claim.entry(), claim.run(), "", claim.lease()),
                    millis * MILLI);
        }
        writes.flush(millis * MILLI);
    }

    private List<Integer> sizes() {
        return commands.stream()
                .map(command -> command instanceof Command.WriteEach shared
                        ? shared.writes().size()
                        : 1)
                .toList();
    }

    @Test
    void singleWriteIsSubmittedAtOnceAsItself() {
        claim(1, 0);

        assertInstanceOf(Command.Write.class, commands.get(0));
        assertEquals(Long.MAX_VALUE, writes.deadlineNanos());
    }

    @Test
    void writesWaitForThePendingCommandAndEachGetsAnOutcome() {
        claim(2, 0);
        claim(1, 1);
        claim(2, 2);
        assertEquals(List.of(2), sizes());

        replies.get(0).accept(new Outcome.Unknown(CommandId.madeAt(0), "no answer"));
        writes.flush(3 * MILLI);

        assertEquals(List.of(1L, 2L), answered);
        assertEquals(List.of(2, 3), sizes());
    }

    @Test
    void lostCommandDelaysTheNextOneOnlyBriefly() {
        claim(1, 0);
        claim(1, 10);
        claim(1, 59);
        assertEquals(List.of(1), sizes());
        assertEquals(60 * MILLI, writes.deadlineNanos());

        writes.flush(60 * MILLI);

        assertEquals(List.of(1, 2), sizes());
    }

    @Test
    void claimsThatFollowShortRunsShareOneCommand() {
        writes.begun("first", 0);
        writes.begun("second", 0);
        writes.ended("first");
        claim(2, 1);
        assertEquals(List.of(), sizes());

        writes.ended("second");
        claim(1, 2);

        assertEquals(List.of(3), sizes());
    }

    @Test
    void longRunsDelayOtherWritesOnlyBrieflyEvenIfFurtherOnesBegin() {
        writes.begun("first", 0);
        writes.begun("second", 8 * MILLI);
        claim(1, 9);
        assertEquals(List.of(), sizes());
        assertEquals(10 * MILLI, writes.deadlineNanos());

        writes.flush(10 * MILLI);

        assertEquals(List.of(1), sizes());
    }

    @Test
    void fullCommandDoesNotWait() {
        claim(130, 0);

        assertEquals(List.of(64, 64), sizes());
    }

    @Test
    void nothingIsSharedForAMinuteAfterARefusal() {
        claim(2, 0);
        replies.get(0).accept(new Outcome.Refused(CommandId.madeAt(0), Refusal.INVALID, "planted"));

        claim(2, 59_999);
        claim(3, 60_000);

        assertEquals(List.of(2, 1, 1, 3), sizes());
    }

    @Test
    void renewalKeepsItsOwnCommandAndDoesNotWait() {
        claim(2, 0);

        writes.add(new JobDecision.RenewRun(3, 7), 0);

        assertEquals(List.of(7L), commands.get(1).renewedLeases());
    }
}
