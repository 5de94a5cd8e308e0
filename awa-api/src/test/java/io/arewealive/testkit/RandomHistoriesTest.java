package io.arewealive.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random histories that are known to be linearizable or not, by construction or by a slow exhaustive check. */
class RandomHistoriesTest {

    private static final String KEY = "k";

    @Test
    void acceptsHistoryOfSingleRegister() {
        RandomInput.check(Effort.of(60, 300), input -> {
            List<Operation> history = GeneratedHistory.fromSeed(input.anyLong()).operations;

            Linearizability.check(history).orThrow();
        });
    }

    @Test
    void rejectsStaleRead() {
        RandomInput.check(Effort.of(60, 200), input -> {
            GeneratedHistory generated = GeneratedHistory.fromSeed(input.anyLong());
            Optional<List<Operation>> stale = generated.withStaleRead();

            stale.ifPresent(history -> assertInstanceOf(Verdict.Violated.class, Linearizability.check(history)));
        });
    }

    @Test
    void rejectsLostWrite() {
        RandomInput.check(Effort.of(60, 200), input -> {
            GeneratedHistory generated = GeneratedHistory.fromSeed(input.anyLong());
            Optional<List<Operation>> lost = generated.withLostWrite();

            lost.ifPresent(history -> assertInstanceOf(Verdict.Violated.class, Linearizability.check(history)));
        });
    }

    @Test
    void parsesFormattedOperations() {
        RandomInput.check(50, input -> {
            List<Operation> history = GeneratedHistory.fromSeed(input.anyLong()).operations;

            assertEquals(
                    history,
                    history.stream()
                            .map(OperationLine::of)
                            .map(OperationLine::parse)
                            .toList());
        });
    }

    @Test
    void mutatesMostHistories() {
        int stale = 0;
        int lost = 0;
        for (long seed = 0; seed < 100; seed++) {
            stale += GeneratedHistory.fromSeed(seed).withStaleRead().isPresent() ? 1 : 0;
            lost += GeneratedHistory.fromSeed(seed).withLostWrite().isPresent() ? 1 : 0;
        }

        assertTrue(stale > 60 && lost > 15, stale + " and " + lost);
    }

    @Test
    @Tag("slow")
    void agreesWithExhaustiveSearch() {
        int[] counts = new int[2];
        for (long seed = 0; seed < 30_000; seed++) {
            List<Operation> history = randomHistory(new Random(seed));
            boolean expected = isLinearizable(history, new boolean[history.size()], Register.MISSING);
            Verdict verdict = Linearizability.checkKey(KEY, history, 100_000);

            assertEquals(expected, verdict instanceof Verdict.Linearizable, "seed " + seed + ": " + history);
            counts[expected ? 1 : 0]++;
        }

        assertTrue(counts[0] > 3_000 && counts[1] > 3_000, () -> Arrays.toString(counts));
    }

    /** Creates up to six operations on two values, with responses that may be wrong. */
    private static List<Operation> randomHistory(Random random) {
        List<Operation> history = new ArrayList<>();
        int size = 2 + random.nextInt(5);
        for (int i = 0; i < size; i++) {
            long invoked = random.nextInt(10);
            long returned = invoked + random.nextInt(6);
            KvValue value = KvValue.of(random.nextBoolean() ? "a" : "b");
            int revision = 1 + random.nextInt(3);
            Answer answer = random.nextInt(4) == 0 ? new Answer.Unknown() : new Answer.Done(revision);
            history.add(
                    switch (random.nextInt(6)) {
                        case 0, 1 -> Operation.write(i, invoked, returned, new KvWrite.Set(KEY, value, 0), answer);
                        case 2 ->
                            Operation.write(
                                    i,
                                    invoked,
                                    returned,
                                    new KvWrite.CompareAndSet(KEY, Optional.of(KvValue.of("a")), KvValue.of("b"), 0),
                                    random.nextBoolean() ? answer : new Answer.NoMatch(revision));
                        case 3 ->
                            Operation.write(
                                    i,
                                    invoked,
                                    returned,
                                    new KvWrite.Unset(KEY),
                                    random.nextBoolean() ? answer : new Answer.Missing());
                        case 4 ->
                            Operation.read(
                                    i,
                                    invoked,
                                    returned,
                                    KEY,
                                    new Answer.ReadResult(Optional.empty(), 0, random.nextInt(4)));
                        default ->
                            Operation.read(
                                    i, invoked, returned, KEY, new Answer.ReadResult(Optional.of(value), revision, 4));
                    });
        }
        return history;
    }

    /** Returns whether any order of the remaining operations is valid. Tries all of them, without memoization or other optimizations. */
    private static boolean isLinearizable(List<Operation> history, boolean[] ordered, Register register) {
        boolean all = true;
        for (int i = 0; i < ordered.length; i++) {
            all &= ordered[i] || !history.get(i).hasReturned();
        }
        if (all) {
            return true;
        }
        for (int i = 0; i < ordered.length; i++) {
            if (!ordered[i] && canBeNext(history, ordered, i)) {
                Operation next = history.get(i);
                Optional<Register> after = register.after(next.ask(), next.answer());
                if (after.isPresent()) {
                    ordered[i] = true;
                    boolean found = isLinearizable(history, ordered, after.get());
                    ordered[i] = false;
                    if (found) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean canBeNext(List<Operation> history, boolean[] ordered, int candidate) {
        for (int i = 0; i < ordered.length; i++) {
            if (!ordered[i]
                    && history.get(i).returned() < history.get(candidate).invoked()) {
                return false;
            }
        }
        return true;
    }

    /** A history of operations that a register executed one after the other, each at a time between its call and its return. */
    private static final class GeneratedHistory {
        private final Random random;
        private final List<Operation> operations = new ArrayList<>();
        /** The operations that took effect, in this order: the only ones that a client can have observed. */
        private final List<Operation> effective = new ArrayList<>();

        private Register register = Register.MISSING;
        private long revision;

        private GeneratedHistory(Random random) {
            this.random = random;
        }

        static GeneratedHistory fromSeed(long seed) {
            var generated = new GeneratedHistory(new Random(seed));
            int clients = 1 + generated.random.nextInt(6);
            int size = 20 + generated.random.nextInt(140);
            long[] lastReturns = new long[clients];
            for (int i = 0; i < size; i++) {
                generated.execute(i, 1_000L * (i + 1), lastReturns);
            }
            Collections.shuffle(generated.operations, generated.random);
            return generated;
        }

        /** Executes an operation at this time. Its call follows the client's last return, and it returns soon afterwards. */
        private void execute(int number, long time, long[] lastReturns) {
            int client = random.nextInt(lastReturns.length);
            if (lastReturns[client] >= time) {
                return; // the client is still waiting for a response
            }
            long invoked = lastReturns[client] + 1 + random.nextLong(time - lastReturns[client]);
            long returned = time + random.nextLong(4_000);
            lastReturns[client] = returned;
            Ask ask = randomRequest("v" + number);
            boolean unknown = ask instanceof Ask.Write && random.nextInt(12) == 0;
            if (unknown && random.nextBoolean()) {
                operations.add(new Operation(client, invoked, returned, KEY, ask, new Answer.Unknown()));
                return;
            }
            Answer answer = answer(ask);
            var operation = new Operation(client, invoked, returned, KEY, ask, unknown ? new Answer.Unknown() : answer);
            if (answer instanceof Answer.Done) {
                effective.add(operation);
            }
            register = register.after(ask, answer).orElseThrow();
            operations.add(operation);
        }

        private Ask randomRequest(String value) {
            return switch (random.nextInt(8)) {
                case 0, 1, 2 -> new Ask.Get();
                case 3 -> new Ask.Write(new KvWrite.Unset(KEY));
                case 4 ->
                    new Ask.Write(new KvWrite.CompareAndSet(
                            KEY,
                            random.nextInt(3) == 0 ? Optional.of(KvValue.of("other")) : register.value(),
                            KvValue.of(value),
                            0));
                default -> new Ask.Write(new KvWrite.Set(KEY, KvValue.of(value), 0));
            };
        }

        /** Returns the response of the register: the first one that the specification allows. */
        private Answer answer(Ask ask) {
            long currentRevision = register.value().isPresent() ? register.revision() : 0;
            List<Answer> answers = ask instanceof Ask.Get
                    ? List.of(new Answer.ReadResult(register.value(), currentRevision, revision))
                    : List.of(new Answer.Done(revision + 1), new Answer.NoMatch(currentRevision), new Answer.Missing());
            Answer answer = answers.stream()
                    .filter(each -> register.after(ask, each).isPresent())
                    .findFirst()
                    .orElseThrow();
            revision += answer instanceof Answer.Done ? 1 : 0;
            return answer;
        }

        /** Changes one read so that it returns a value that had been overwritten, with acknowledgement, before the read began. */
        Optional<List<Operation>> withStaleRead() {
            for (int i = 0; i + 1 < effective.size(); i++) {
                Operation old = effective.get(i);
                Operation newer = effective.get(i + 1);
                for (Operation read : operations) {
                    boolean later = read.ask() instanceof Ask.Get && read.invoked() > newer.returned();
                    if (later && old.ask().resultingValue().isPresent() && old.hasReturned()) {
                        long written = ((Answer.Done) old.answer()).revision();
                        long store = ((Answer.ReadResult) read.answer()).storeRevision();
                        return Optional.of(replaceRead(
                                read, new Answer.ReadResult(old.ask().resultingValue(), written, store)));
                    }
                }
            }
            return Optional.empty();
        }

        /** Changes one read so that it does not find the key, although no removal can have followed an acknowledged write. */
        Optional<List<Operation>> withLostWrite() {
            for (Operation write : effective) {
                boolean certain = write.ask().resultingValue().isPresent()
                        && write.hasReturned()
                        && operations.stream()
                                .noneMatch(other -> other.ask() instanceof Ask.Write
                                        && other.ask().resultingValue().isEmpty()
                                        && other.returned() >= write.invoked());
                for (Operation read : operations) {
                    if (certain && read.ask() instanceof Ask.Get && read.invoked() > write.returned()) {
                        return Optional.of(replaceRead(read, new Answer.ReadResult(Optional.empty(), 0, revision)));
                    }
                }
            }
            return Optional.empty();
        }

        private List<Operation> replaceRead(Operation read, Answer answer) {
            List<Operation> mutated = new ArrayList<>(operations);
            mutated.remove(read);
            mutated.add(Operation.read(read.client(), read.invoked(), read.returned(), KEY, answer));
            return mutated;
        }
    }
}
