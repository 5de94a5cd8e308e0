package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A lock of three seconds that was requested at time 0. */
class LockedTaskTest {
    private static final CommandId ID = new CommandId(new UUID(1, 1));
    private static final long TOKEN = 7;

    private final List<Command> written = new ArrayList<>();
    private long nanos;

    private boolean mayBegin(long grantMillis, long renewalMillis, Outcome renewal) {
        nanos = Duration.ofMillis(grantMillis).toNanos();
        ControllerContext.Store store = (command, timeout, then) -> {
            written.add(command);
            nanos += Duration.ofMillis(renewalMillis).toNanos();
            then.accept(renewal);
        };
        var context = new ControllerContext(1, null, null, store, Optional.empty(), () -> nanos, Instant::now);
        return new LockedTask(context, "x", TOKEN, 0, Duration.ofSeconds(3)).renewIfLate();
    }

    @Test
    void beginsAtOnceAfterTimelyGrant() {
        assertTrue(mayBegin(100, 0, new Outcome.Done(ID, 1, false, 1)));
        assertEquals(List.of(), written);
    }

    @Test
    void renewsLateGrantBeforeTheTaskBegins() {
        assertTrue(mayBegin(2_000, 1_000, new Outcome.Done(ID, 1, false, 1)));
        assertEquals(List.of(new Command.Write(new KvWrite.Renew(TOKEN))), written);
    }

    @Test
    void doesNotBeginIfThatRenewalFailsOrIsLateToo() {
        assertFalse(mayBegin(2_000, 10, new Outcome.Refused(ID, Refusal.LEASE_GONE, "gone")));
        assertFalse(mayBegin(2_000, 2_800, new Outcome.Done(ID, 1, false, 1)));
    }
}
