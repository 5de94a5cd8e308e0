package io.arewealive.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.records.RecordUpdates.Computed;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.kv.KvWrite;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecordUpdatesTest {

    private static final CommandId ID = new CommandId(new UUID(1, 1));
    private static final RecordType<Long> NUMBERS =
            RecordType.in("number/", (number, fields) -> fields.put("n", number), fields -> fields.number("n"));

    private final KeyHistory history = new KeyHistory();
    private final KvState store = new KvState();
    private final ReplicatedRecords records = new ReplicatedRecords(() -> store, history);
    private final List<Command> commands = new ArrayList<>();
    private Runnable beforeWrite = () -> {};
    private final RecordUpdates updates = new RecordUpdates(records, this::write);

    @Test
    void changeIsComputedAgainIfAnotherClientWasFaster() {
        beforeWrite = () -> {
            if (commands.size() < 3) {
                apply(increment(records.snapshot()).writes().get(0));
            }
        };

        assertTrue(updates.apply(RecordUpdatesTest::increment).orElseThrow().isDone());

        assertEquals(
                Optional.of(3L), records.snapshot().find(NUMBERS, "a"), "two by the other client, one by this one");
        assertEquals(3, commands.size());
    }

    @Test
    void changeLargerThanOneTransactionIsWrittenCompletely() {
        int size = 2 * KvWrite.All.MAX_WRITES + 1;

        updates.apply(current -> new Change(
                IntStream.range(0, size)
                        .mapToObj(Integer::toString)
                        .filter(name -> current.revision(NUMBERS, name) == 0)
                        .map(name -> NUMBERS.writeAt(0, name, 1L))
                        .toList(),
                List.of()));

        assertEquals(size, records.snapshot().all(NUMBERS).size());
        assertEquals(3, commands.size());
    }

    @Test
    void nothingIsWrittenIfNothingChanges() {
        assertEquals(Optional.empty(), updates.apply(current -> new Change()));
        assertEquals(List.of(), commands);
    }

    @Test
    void rejectedWriteIsNotRepeated() {
        var failing = new RecordUpdates(records, command -> {
            commands.add(command);
            return new Outcome.Refused(ID, Refusal.FULL, "the store is full");
        });

        var thrown =
                assertThrows(RejectedException.class, () -> failing.compute(now -> new Computed<>(1, increment(now))));

        assertEquals("the store is full", thrown.getMessage());
        assertEquals(1, commands.size());
        assertFalse(failing.apply(RecordUpdatesTest::increment).orElseThrow().isDone());
    }

    private static Change increment(RecordSnapshot current) {
        long next = current.find(NUMBERS, "a").orElse(0L) + 1;
        return new Change(NUMBERS.writeAt(current.revision(NUMBERS, "a"), "a", next));
    }

    private Outcome write(Command command) {
        commands.add(command);
        beforeWrite.run();
        CommandResult result = apply(((Command.Write) command).write());
        return result.code() == CommandResult.Code.DONE
                ? new Outcome.Done(ID, result.number(), false, 1)
                : new Outcome.Refused(ID, Refusal.NO_MATCH, result.message());
    }

    private CommandResult apply(KvWrite write) {
        return store.apply(write, new WriteContext("test", 0, 10_000, history::add, lease -> {}));
    }
}
