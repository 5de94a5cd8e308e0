package io.arewealive.core.consensus.step;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.state.OfflineReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The texts that released versions send, store and compare. */
class ReasonTextsTest {

    @ParameterizedTest
    @CsvSource({"PROCESS_ENDED, process ended", "DID_NOT_RETURN, left and did not return", "UNREACHABLE, unreachable"})
    void offlineReasonsKeepTheirTexts(OfflineReason reason, String text) {
        assertEquals(text, reason.text());
        assertEquals(reason, OfflineReason.of(text));
    }

    @ParameterizedTest
    @CsvSource({
        "KEYS, keys: x",
        "NO_KEYS, no keys: x",
        "ANOTHER_NAME, another name: x",
        "ANOTHER_CLUSTER, another cluster: x"
    })
    void refusalCausesKeepTheirPrefixes(RefusalCause cause, String text) {
        assertEquals(text, cause.describe("x"));
        assertEquals(cause, RefusalCause.of(text));
    }

    @Test
    void refusalOfBusyNodeKeepsItsText() {
        assertEquals("too many questions wait there", RequestRefusal.BUSY.text());
        assertEquals(RequestRefusal.BUSY, RequestRefusal.of("too many questions wait there"));
    }

    @Test
    void otherTextsControlNothing() {
        assertEquals(OfflineReason.OTHER, OfflineReason.of("silent"));
        assertEquals(RefusalCause.OTHER, RefusalCause.of("malformed: keys: x"));
        assertEquals(RequestRefusal.OTHER, RequestRefusal.of("the node is shutting down"));
    }
}
