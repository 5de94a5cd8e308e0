package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LeadershipEndTest {
    /** A node of an earlier version decides by these words whether it fences. */
    @Test
    void keepsTheWordsOfEarlierVersions() {
        assertEquals(
                List.of("it did not renew its lease", "its process ended", "it resigned", "revoked"),
                Stream.of(LeadershipEnd.values()).map(LeadershipEnd::text).toList());
    }
}
