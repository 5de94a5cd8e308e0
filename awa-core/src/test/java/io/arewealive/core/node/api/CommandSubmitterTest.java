package io.arewealive.core.node.api;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.Mailbox;
import io.arewealive.core.runtime.PendingCalls;
import io.arewealive.core.runtime.StartupWait;
import io.arewealive.spi.RemedyStyle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The outcomes of commands, above all of those that the node loop does not answer. No loop reads the mailbox in these tests. */
class CommandSubmitterTest {

    private static final CommandId ID = CommandId.madeAt(1);
    private static final long FIRST_TOKEN = 1;
    private static final String QUERY_LATER = "; query the outcome later by the command's id " + ID;

    private final Mailbox mailbox = new Mailbox();
    private final PendingCalls calls = new PendingCalls(mailbox);
    private final CommandSubmitter submitter = new CommandSubmitter(calls, Wording.COMMANDS);

    @Test
    void reportsThatClosedNodeHasWrittenNothing() {
        calls.close();

        String message =
                "nothing was written, because this node is closed or has failed (see its status); use another node";
        CommandId id = submitter.newCommandId();
        assertEquals(new Outcome.NoLeader(id, message), submit(id));
        assertEquals(new Outcome.NoLeader(id, message), submit(id), "the first attempt has written nothing either");
        assertEquals(List.of(message), explained(submitWithoutWaiting()));
    }

    @Test
    void reportsUnknownOutcomeForIdOfAnotherProcess() {
        calls.close();

        Outcome outcome = submit(ID);

        assertEquals("unknown", outcome.word());
        assertFalse(outcome.explain().contains("nothing was written"), outcome::explain);
    }

    @Test
    void outcomeRemainsUnknownIfClosedNodeRejectsTheRetry() {
        Thread.currentThread().interrupt();
        CommandId id = submitter.newCommandId();
        Outcome first = submit(id);
        assertTrue(Thread.interrupted());
        calls.close();

        Outcome retry = submit(id);

        assertEquals(List.of("unknown", "unknown"), List.of(first.word(), retry.word()));
    }

    @Test
    @Tag("slow")
    void reportsThatOverloadedNodeHasWrittenNothing() {
        for (int i = 0; i < Mailbox.CAPACITY; i++) {
            assertTrue(mailbox.offer(new Input.TakeSnapshot(i)));
        }

        String message = "nothing was written, because this node is overloaded; try again";
        CommandId id = submitter.newCommandId();
        assertEquals(new Outcome.NoLeader(id, message), submit(id));
        assertEquals(List.of(message), explained(submitWithoutWaiting()));
    }

    @Test
    @Tag("slow")
    void reportsUnknownOutcomeIfNodeIsClosedDuringTheCall() throws Exception {
        List<Outcome> withoutWaiting = submitWithoutWaiting();
        var call = new FutureTask<>(() -> submit(ID));
        var caller = new Thread(call);
        caller.start();
        await().atMost(Duration.ofMinutes(1)).until(() -> caller.getState() == Thread.State.TIMED_WAITING);

        calls.close();

        assertEquals(
                new Outcome.Unknown(ID, "this node was closed or has failed during the call" + QUERY_LATER),
                call.get());
        assertEquals(
                List.of("unknown"), withoutWaiting.stream().map(Outcome::word).toList());
    }

    @Test
    void reportsUnknownOutcomeIfCallerIsInterrupted() {
        Thread.currentThread().interrupt();

        Outcome outcome = submit(ID);

        assertTrue(Thread.interrupted());
        assertEquals(new Outcome.Unknown(ID, "the calling thread was interrupted" + QUERY_LATER), outcome);
    }

    @Test
    @Tag("slow")
    void reportsUnknownOutcomeIfLoopDoesNotRespond() {
        assertEquals(
                new Outcome.Unknown(ID, "this node did not respond in time" + QUERY_LATER),
                submitter.submit(ID, new Command.Noop(), CommandSubmitter.MIN_TIMEOUT));
    }

    @Test
    @Tag("slow")
    void namesJavaCallsInRefusalsOfAsynchronousCommands() {
        List<Outcome> outcomes = new CopyOnWriteArrayList<>();
        new CommandSubmitter(calls, Wording.of(RemedyStyle.JAVA_CALLS))
                .submit(Optional.empty(), new Command.Noop(), Duration.ofMinutes(1), outcomes::add);

        calls.answer(FIRST_TOKEN, new Outcome.Refused(ID, Refusal.INVALID, "let one vote first (awa member add)"));

        assertEquals(
                List.of(new Outcome.Refused(ID, Refusal.INVALID, "let one vote first (log().addVoter(…))")), outcomes);
    }

    @Test
    @Tag("slow")
    void firstUseOfAnIdFromBeforeTheJoinIsNotTakenForAForgottenCommand() throws Exception {
        var starting = new PendingCalls(mailbox, new StartupWait(System::nanoTime));
        var commands = new CommandSubmitter(starting, Wording.COMMANDS);
        CommandId early = commands.newCommandId();
        var forgotten = new Outcome.Unknown(early, "forgotten", true);
        var done = new Outcome.Done(ID, 1, false, 1);
        var twice = new FutureTask<>(
                () -> Stream.generate(() -> commands.submit(early, new Command.Noop(), Duration.ofMillis(1)))
                        .limit(2)
                        .toList());
        new Thread(twice).start();

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            starting.answer(FIRST_TOKEN, forgotten);
            starting.answer(FIRST_TOKEN + 1, done);
            starting.answer(FIRST_TOKEN + 2, forgotten);
            return twice.isDone();
        });

        assertEquals(List.of(done, forgotten), twice.get());
    }

    /** Returns the list that receives the outcome. */
    private List<Outcome> submitWithoutWaiting() {
        List<Outcome> outcomes = new CopyOnWriteArrayList<>();
        submitter.submit(Optional.empty(), new Command.Noop(), Duration.ofMinutes(1), outcomes::add);
        return outcomes;
    }

    private static List<String> explained(List<Outcome> outcomes) {
        return outcomes.stream().map(Outcome::explain).toList();
    }

    private Outcome submit(CommandId id) {
        return submitter.submit(id, new Command.Noop(), Duration.ofMinutes(1));
    }
}
