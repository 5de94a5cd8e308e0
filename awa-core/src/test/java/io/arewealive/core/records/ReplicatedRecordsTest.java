package io.arewealive.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicatedRecordsTest {

    private static final RecordType<Long> NUMBERS =
            RecordType.in("number/", (number, fields) -> fields.put("n", number), fields -> fields.number("n"));
    private static final RecordType<String> TEXTS =
            RecordType.in("text/", (text, fields) -> fields.put("t", text), fields -> fields.text("t"));

    private final KeyHistory history = new KeyHistory();
    private KvState store = new KvState();
    private final ReplicatedRecords records = new ReplicatedRecords(() -> store, history);

    @Test
    void snapshotIsReusedUntilOneOfTheRecordsChanges() {
        write(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write(1L), 0));
        write(new KvWrite.Set(TEXTS.key("b"), TEXTS.write("x"), 0));
        RecordSnapshot first = records.snapshot();
        var numbers = first.all(NUMBERS);

        write(new KvWrite.Set("shop/orders", KvValue.of("5"), 0));
        assertSame(first, records.snapshot(), "a key of an application");

        write(new KvWrite.Set(TEXTS.key("b"), TEXTS.write("y"), 0));
        RecordSnapshot second = records.snapshot();
        assertNotSame(first, second);
        assertSame(numbers, second.all(NUMBERS), "not read again");
        assertEquals(Optional.of("y"), second.find(TEXTS, "b"));
        assertEquals(Optional.of("x"), first.find(TEXTS, "b"));
    }

    @Test
    void unreadableRecordHasAProblemAndDoesNotAffectOthers() {
        write(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write(1L), 0));
        write(new KvWrite.Set(NUMBERS.key("b"), KvValue.of("{\"v\":2}"), 0));

        var all = records.snapshot().all(NUMBERS);

        assertEquals(Optional.of(1L), all.get("a").record());
        assertEquals(
                Optional.of("awa/number/b: it has version 2, but this version of AWA only supports 1"),
                all.get("b").problem());
    }

    /** The text of an exception that the JVM throws changes when it compiles the code, and tells an operator nothing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                   | "v" is missing
            {"v":1}                              | "t" is missing
            {"v":1,"t":null}                     | "t" has the wrong type
            {"v":1,"t":"","n":""}                | "n" has the wrong type
            {"v":1,"t":"","n":1,"f":1}           | "f" has the wrong type
            {"v":1,"t":"","n":1,"f":true,"l":[1]} | "l" has the wrong type
            {"v":1,"t":"","n":1,"f":false}       | "o" is missing
            """)
    void problemOfAnInvalidRecordNamesTheField(String json, String why) {
        RecordType<List<Object>> type = RecordType.in(
                "all/",
                (any, fields) -> {},
                fields -> List.of(
                        fields.text("t"),
                        fields.number("n"),
                        fields.flag("f"),
                        fields.texts("l"),
                        fields.object("o").names()));
        write(new KvWrite.Set(type.key("a"), KvValue.of(json), 0));

        assertEquals(
                Optional.of("awa/all/a: it is not a valid record: the field " + why),
                records.snapshot().all(type).get("a").problem());
    }

    @Test
    void formerHolderOfALeaseIsKnownWithTheChangeThatRemovedIt() {
        write(new KvWrite.All(List.of(
                new KvWrite.Grant(Duration.ofSeconds(3)),
                new KvWrite.Set("awa/leadership/a", NUMBERS.write(1L), KvWrite.NEW_LEASE))));
        assertTrue(records.snapshot().previousHolders().isEmpty());

        write(new KvWrite.Revoke(1));

        for (int lock = 2; lock < 1_100; lock++) { // these must not displace it
            write(new KvWrite.All(List.of(
                    new KvWrite.Grant(Duration.ofSeconds(3)),
                    new KvWrite.Set("awa/lock/" + lock, KvValue.of(""), KvWrite.NEW_LEASE))));
            write(new KvWrite.Revoke(lock));
        }

        var replaced = records.snapshot().previousHolders().get("awa/leadership/a");
        assertEquals(NUMBERS.write(1L), replaced.entry().value());
        assertEquals("test", replaced.change().author());
    }

    @Test
    void storeThatWasReplacedIsReadAgain() {
        IntStream.range(0, 20).forEach(i -> write(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write((long) i), 0)));
        assertEquals(Optional.of(19L), records.snapshot().find(NUMBERS, "a"));

        history.restored(1);
        store = new KvState();
        write(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write(7L), 0));

        assertEquals(Optional.of(7L), records.snapshot().find(NUMBERS, "a"));
    }

    @Test
    void snapshotOfAnOlderStoreThanTheHistoryIsIncomplete() {
        write(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write(1L), 0));
        history.restored(100); // the new store has not been published yet

        assertFalse(records.snapshot().isComplete());

        store = new KvState();
        IntStream.range(0, 100)
                .forEach(i -> apply(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write((long) i), 0), false));
        assertTrue(records.snapshot().isComplete());
        assertEquals(Optional.of(99L), records.snapshot().find(NUMBERS, "a"));
    }

    @Test
    void snapshotsEqualTheStoreAfterAnyChanges() {
        for (int seed = 0; seed < 50; seed++) {
            var random = new SplittableRandom(seed);
            for (int step = 0; step < 40; step++) {
                String key = (random.nextBoolean() ? NUMBERS : TEXTS).key("" + random.nextInt(4));
                write(
                        random.nextInt(3) == 0
                                ? new KvWrite.Unset(key)
                                : new KvWrite.Set(key, NUMBERS.write(random.nextLong(3)), 0));
                if (random.nextInt(4) == 0) {
                    RecordSnapshot expected = RecordSnapshot.of(store);
                    RecordSnapshot actual = records.snapshot();
                    assertTrue(actual.isComplete());
                    assertEquals(expected.all(NUMBERS), actual.all(NUMBERS), "seed " + seed);
                    assertEquals(expected.all(TEXTS), actual.all(TEXTS), "seed " + seed);
                }
            }
        }
    }

    @Test
    void changesOfFormerEpochDoNotRemainInStoreThatWasPublishedFirst() {
        IntStream.range(0, 20).forEach(i -> write(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write((long) i), 0)));
        store = new KvState();
        apply(new KvWrite.Set(NUMBERS.key("a"), NUMBERS.write(7L), 0), false);
        records.snapshot();

        history.restored(1);

        assertInstanceOf(KvChanges.Compacted.class, history.since("", 20, 1), "a watch of the former epoch");
        IntStream.range(0, 30).forEach(i -> write(new KvWrite.Set(NUMBERS.key("b"), NUMBERS.write((long) i), 0)));
        assertEquals(Optional.of(7L), records.snapshot().find(NUMBERS, "a"));
    }

    private void write(KvWrite write) {
        apply(write, true);
    }

    private void apply(KvWrite write, boolean isPublished) {
        store.apply(
                write,
                new WriteContext(
                        "test",
                        0,
                        10_000,
                        change -> {
                            if (isPublished) {
                                history.add(change);
                            }
                        },
                        lease -> {}));
    }
}
