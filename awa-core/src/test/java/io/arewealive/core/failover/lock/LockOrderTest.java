package io.arewealive.core.failover.lock;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Writes that are due at the same time are sent in a fixed order, so that a simulation can be replayed from its seed. */
class LockOrderTest extends LocksFixture {

    private static final int LOCKS = 12;

    @Test
    void delayedReleasesAreSentInTheOrderOfTheirRequests() {
        for (int number = 0; number < LOCKS; number++) {
            locks.request("lock-" + number, HOUR)
                    .attempt()
                    .acquired()
                    .orElseThrow()
                    .closeNotBefore(Duration.ofMillis(100));
        }

        settleAfter(1);

        assertAscending(writes(KvWrite.Revoke.class).stream().mapToLong(KvWrite.Revoke::lease));
    }

    @Test
    void renewalsAreSentInTheOrderInWhichTheTasksStarted() throws Exception {
        runNested(LOCKS);

        assertAscending(writes(KvWrite.Renew.class).stream().limit(LOCKS).mapToLong(KvWrite.Renew::lease));
    }

    private void runNested(int remaining) throws Exception {
        if (remaining == 0) {
            pass(TIME.toNanos(), () -> false);
        } else {
            locks.request("lock-" + remaining, TIME).run(token -> runNested(remaining - 1), locks::keepRenewing);
        }
    }

    private <T extends KvWrite> List<T> writes(Class<T> type) {
        return commands.stream()
                .map(command -> ((Command.Write) command).write())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private static void assertAscending(LongStream leases) {
        List<Long> sent = leases.boxed().toList();
        assertEquals(LOCKS, sent.size());
        assertEquals(sent.stream().sorted().toList(), sent);
    }
}
