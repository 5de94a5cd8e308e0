package io.arewealive.core.consensus.machine.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.remedy.Wording;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("A20")
class KeyExpiryTest {

    private static final Instant EXPIRY = Instant.parse("2036-11-27T12:00:00Z");

    private final KeyExpiry keys = new KeyExpiry();

    @Test
    void reportsNoProblemWithoutKeys() {
        assertEquals(Optional.empty(), keys.problem("db-1", EXPIRY, Wording.COMMANDS));
    }

    @ParameterizedTest
    @CsvSource({"61, ", "59, WARNING", "0, WARNING", "-1, CRITICAL"})
    void warnsSixtyDaysBeforeExpiry(long daysBefore, @Nullable Severity severity) {
        keys.setExpiry(EXPIRY);

        Optional<Problem> problem = keys.problem("db-1", EXPIRY.minus(Duration.ofDays(daysBefore)), Wording.COMMANDS);

        assertEquals(Optional.ofNullable(severity), problem.map(Problem::severity));
        problem.ifPresent(found -> assertEquals("db-1", found.subject()));
    }

    @Test
    void newKeysReplaceTheExpiry() {
        keys.setExpiry(EXPIRY);
        keys.setExpiry(EXPIRY.plus(Duration.ofDays(3_000)));

        assertEquals(Optional.empty(), keys.problem("db-1", EXPIRY, Wording.COMMANDS));
    }
}
