package io.arewealive.core.consensus.machine.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class DiscoveryTimeoutTest {

    @Test
    void longerTimeoutAppliesAtOnceAndShorterOneAfterTheFormer() {
        var timeout = new DiscoveryTimeout(Duration.ofSeconds(15));

        timeout.set(Duration.ofSeconds(45), 0);
        assertEquals(45, timeout.at(0).toSeconds());

        timeout.set(Duration.ofSeconds(30), nanos(100));
        timeout.set(Duration.ofSeconds(15), nanos(101));
        assertEquals(45, timeout.at(nanos(145)).toSeconds());
        assertEquals(15, timeout.at(nanos(146)).toSeconds());
    }

    private static long nanos(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }
}
