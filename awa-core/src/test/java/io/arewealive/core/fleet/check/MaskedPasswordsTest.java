package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.kv.KvValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MaskedPasswordsTest {

    private static final String KEY = CheckBatch.RECORDS.key("run");

    private static KvValue run(String checks) {
        return CheckBatch.RECORDS.write(new CheckBatch(
                "run",
                "n1",
                "alice",
                Instant.EPOCH,
                true,
                checks.replace('\'', '"'),
                Optional.empty(),
                List.of(),
                List.of()));
    }

    @Test
    void masksEachPasswordOfAStoredRun() {
        assertEquals(
                run("{'a':{'password':'***'},'b':{'type':'jvm'},'c':{'password':'***'}}"),
                MaskedPasswords.in(KEY, run("{'a': {'password': 'x'}, 'b': {'type': 'jvm'}, 'c': {'password': 7}}")));
    }

    @Test
    void leavesOtherValuesUnchanged() {
        KvValue withPassword = run("{'a': {'password': 'x'}}");
        assertEquals(withPassword, MaskedPasswords.in("app/run", withPassword));

        for (KvValue value : List.of(run("{'a': {'type': 'jvm'}}"), run("no JSON"), KvValue.of("no record"))) {
            assertEquals(value, MaskedPasswords.in(KEY, value));
        }
    }
}
