package io.arewealive.core.failover.lease.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("C2")
class RenewedLeaseTest {
    private static final CommandId ID = CommandId.madeAt(0);
    private static final Outcome DONE = new Outcome.Done(ID, 1, false, 1);
    private static final RenewedLease.Margins MARGINS = margins(90, 20);

    private final RenewedLease lease = RenewedLease.granted(1_000, MARGINS);

    static Stream<Outcome> unconfirmed() {
        return Stream.of(
                new Outcome.Unknown(ID, ""),
                new Outcome.Pending(ID, ""),
                new Outcome.NoLeader(ID, ""),
                new Outcome.NoQuorum(ID, ""),
                new Outcome.Refused(ID, Refusal.NO_MATCH, 0, ""));
    }

    @ParameterizedTest
    @MethodSource("unconfirmed")
    void otherOutcomesAddNothingAndAreRepeatedSoon(Outcome outcome) {
        lease.answered(lease.requestSent(1_020), outcome);

        assertHeldUntil(1_090, lease);
        assertDueAt(1_025);
    }

    @Test
    void countsFromTheLatestConfirmedRequestInAnyOrder() {
        List<RenewedLease.Ticket> tickets =
                LongStream.of(1_020, 1_025, 1_030).mapToObj(lease::requestSent).toList();

        lease.answered(tickets.get(1), DONE);
        lease.answered(tickets.get(0), DONE);

        assertHeldUntil(1_115, lease);
        assertEquals(1_025, lease.confirmedNanos());
        assertDueAt(1_045);
    }

    @Test
    void leaseOfUnknownAgeIsHeldOnlyAfterARenewal() {
        var found = new RenewedLease(1_000, MARGINS);
        assertEquals(
                List.of(false, false, true), List.of(found.isHeld(1_000), found.isOver(1_089), found.isOver(1_090)));

        found.setMargins(margins(30, 10));
        found.answered(found.requestSent(1_000), DONE);

        assertHeldUntil(1_030, found);
    }

    @Test
    void refusalIsFinal() {
        RenewedLease.Ticket earlier = lease.requestSent(1_020);

        lease.answered(lease.requestSent(1_025), new Outcome.Refused(ID, Refusal.LEASE_GONE, 0, ""));
        lease.answered(earlier, DONE);

        assertFalse(lease.isHeld(1_030) || lease.isRenewalDue(2_000));
        assertEquals(Long.MAX_VALUE, lease.deadlineNanos(1_030));
    }

    @Test
    void holderIsWokenWhenItsTenureEnds() {
        lease.requestSent(1_088);

        assertEquals(List.of(1_090L, 1_093L), List.of(lease.deadlineNanos(1_088), lease.deadlineNanos(1_090)));
    }

    @Test
    void newMarginsNeverPostponeARenewalOrExtendTheTenure() {
        lease.setMargins(margins(900, 200));
        assertDueAt(1_020);
        assertHeldUntil(1_090, lease);

        lease.setMargins(margins(30, 10));
        assertDueAt(1_010);
    }

    @Test
    void coversOnlyWhatEndsNoLater() {
        assertTrue(lease.covers(1_060, margins(30, 10)));
        assertFalse(lease.covers(1_061, margins(30, 10)));
    }

    @Test
    void lockIsUsedForNineTenthsAndRenewedFiveTimes() {
        assertEquals(
                new RenewedLease.Margins(Duration.ofSeconds(9), Duration.ofSeconds(2), Duration.ofMillis(500)),
                RenewedLease.Margins.ofLock(Duration.ofSeconds(10)));
    }

    private static RenewedLease.Margins margins(long tenure, long interval) {
        return new RenewedLease.Margins(Duration.ofNanos(tenure), Duration.ofNanos(interval), Duration.ofNanos(5));
    }

    private static void assertHeldUntil(long nanos, RenewedLease held) {
        assertEquals(List.of(true, false), List.of(held.isHeld(nanos - 1), held.isHeld(nanos)));
    }

    private void assertDueAt(long nanos) {
        assertEquals(List.of(false, true), List.of(lease.isRenewalDue(nanos - 1), lease.isRenewalDue(nanos)));
        assertEquals(nanos, lease.deadlineNanos(1_000));
    }
}
