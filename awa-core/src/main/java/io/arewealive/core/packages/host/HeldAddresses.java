package io.arewealive.core.packages.host;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.records.ServiceAddress;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.guard.StopSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Assigns and renews the virtual IP addresses of one run of a package.
 *
 * <p>The {@link StopSupervisor} removes the addresses as soon as this node must give them up. If the supervisor is
 * killed together with this process, the kernel removes them, because they have a limited lifetime that is renewed only
 * while this node holds the package.
 *
 * <p>The kernel counts lifetimes in whole seconds, so the next node may take over before an address has expired. That
 * node then detects that the address is still in use, and waits.
 */
public final class HeldAddresses {

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);
    /**
     * How long to wait for an ARP reply while an address is being assigned or announced. Hosts respond within a few
     * milliseconds. The later conflict checks use a longer timeout, because by then clients are already being served.
     */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(100);

    private static final Duration LATER_ANSWER_TIMEOUT = Duration.ofMillis(500);
    private static final int LIFETIME_SECONDS = 3;
    /**
     * The time after which an address has certainly expired. The kernel may remove an address up to one second late.
     */
    private static final Duration EXPIRED = Duration.ofSeconds(LIFETIME_SECONDS + 1);

    private static final long RENEWAL_NANOS = TimeUnit.SECONDS.toNanos(LIFETIME_SECONDS) / 3;
    private static final int ANNOUNCEMENTS = 3;
    /**
     * The number of address renewals after which the addresses are announced to the network again. Without repeated
     * announcements, a router that has missed the first ones would keep using the previous host for hours.
     */
    private static final int REFRESH_ROUNDS = 30;
    /** The number of renewals between two checks for another host that uses an address. */
    private static final int CONFLICT_ROUNDS = 10;

    private final List<PlacedAddress> all;
    private final LongSupplier nanos;
    private final Supplier<Duration> free;
    private final Thread thread;
    private OptionalLong freeAtNanos = OptionalLong.empty();
    private boolean ended;
    private long renewedNanos;
    private volatile Optional<String> problem = Optional.empty();
    private volatile Optional<String> conflict = Optional.empty();

    private HeldAddresses(
            String name, List<PlacedAddress> all, Threads threads, LongSupplier nanos, Supplier<Duration> free) {
        this.all = all;
        this.nanos = nanos;
        this.free = free;
        this.thread = threads.restarting("awa-address-" + threads.node() + "-" + name, this::keep);
    }

    /**
     * Determines the network interfaces, and records the addresses that the stop supervisor must remove after the run.
     *
     * @param adopts true if the host may still have the addresses from the previous server process
     * @param free returns how long it is guaranteed that no other node can run the package; zero if this node's lease
     *     may have expired
     * @throws IOException if an address cannot be assigned to this host
     */
    public static HeldAddresses prepare(
            String name,
            PackageToken run,
            List<ServiceAddress> addresses,
            boolean adopts,
            NodeExec exec,
            Threads threads,
            LongSupplier nanos,
            Supplier<Duration> free)
            throws IOException, InterruptedException {
        List<PlacedAddress> all = new ArrayList<>();
        for (ServiceAddress each : addresses) {
            var placed = new PlacedAddress(run, each, exec, nanos);
            if (!adopts) {
                placed.requireNotOwn();
            }
            all.add(placed);
        }
        if (!all.isEmpty()) {
            Files.write(run.addresses(), all.stream().map(PlacedAddress::line).toList());
        }
        return new HeldAddresses(name, all, threads, nanos, free);
    }

    /**
     * Assigns the addresses and starts renewing them, unless another host uses one of them. Returns the reason for a
     * failure; empty on success.
     *
     * @param isPreviousSilent true if the previous node has not confirmed its stop. That node may keep the addresses
     *     until they expire, so a failed assignment is retried until they must have expired
     */
    public Optional<String> assign(boolean isPreviousSilent) throws InterruptedException {
        long until = nanos.getAsLong() + (isPreviousSilent ? EXPIRED.toNanos() : 0);
        renewedNanos = nanos.getAsLong();
        for (PlacedAddress each : all) {
            Optional<String> failure = assign(each);
            while (failure.isPresent() && lifetime() > 0 && nanos.getAsLong() - until < 0) {
                each.remove();
                failure = assign(each);
            }
            if (failure.isPresent()) {
                return failure;
            }
        }
        if (!all.isEmpty()) {
            thread.start();
        }
        return Optional.empty();
    }

    private Optional<String> assign(PlacedAddress address) throws InterruptedException {
        renewIfDue(all.subList(0, all.indexOf(address)));
        Optional<String> other = address.duplicate(ANSWER_TIMEOUT);
        if (other.isPresent()) {
            return other;
        }
        int seconds = lifetime();
        if (seconds == 0) {
            return Optional.of("this node no longer holds the package");
        }
        Optional<String> failure = address.assign(seconds);
        return failure.isPresent() ? failure : address.awaitUnique();
    }

    /** Returns why this node cannot use the addresses. */
    public Optional<String> problem() {
        return problem;
    }

    /** Returns a description of the conflict if another host also uses one of the addresses. */
    public Optional<String> conflict() {
        return conflict;
    }

    /** Returns the faults that impair the addresses without preventing their use. */
    public List<String> faults() {
        return all.stream().flatMap(each -> each.faults().stream()).toList();
    }

    /**
     * Stops renewing the addresses, and gives them a final lifetime. The addresses stay until another node could run
     * the package, so that clients keep their connections while the package is stopping.
     */
    public void end() throws InterruptedException {
        synchronized (this) {
            ended = true;
        }
        thread.interrupt(); // it may be waiting for a network response
        Threads.join(thread, CALL_TIMEOUT);
        int seconds = lastLifetime();
        if (seconds > 1) {
            for (PlacedAddress each : all) {
                var unused = each.assign(seconds); // if this fails, the address is removed slightly earlier
            }
        }
    }

    /**
     * Stops the renewal, and leaves the addresses on the host with an unlimited lifetime. Returns the reason for a
     * failure; empty on success.
     */
    public Optional<String> makePermanent() throws InterruptedException {
        end();
        for (PlacedAddress each : all) {
            Optional<String> failure = each.assign(PlacedAddress.FOREVER);
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    private synchronized int lastLifetime() {
        return freeAtNanos.isPresent()
                ? (int) Duration.ofNanos(freeAtNanos.getAsLong() - nanos.getAsLong())
                                .toSeconds()
                        - 1
                : 0;
    }

    private void keep() {
        try {
            for (int round = 0; awaitRenewal(round); round++) {
                problem = renew(all);
                if (problem.isEmpty() && round % CONFLICT_ROUNDS == 0) {
                    findConflict(round == 0);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for the next renewal, and returns false if the renewal was stopped. In the first rounds, and periodically
     * after that, announces the addresses to the network before waiting.
     */
    private boolean awaitRenewal(int round) throws InterruptedException {
        if ((round < ANNOUNCEMENTS || round % REFRESH_ROUNDS == 0) && lifetime() > 0) {
            for (PlacedAddress each : all) {
                renewIfDue(all);
                each.announce(ANSWER_TIMEOUT);
            }
        }
        return !hasEndedWithin(Duration.ofNanos(renewedNanos + RENEWAL_NANOS - nanos.getAsLong()));
    }

    private synchronized boolean hasEndedWithin(Duration time) throws InterruptedException {
        long until = nanos.getAsLong() + time.toNanos();
        for (long rest = time.toNanos(); !ended && rest > 0; rest = until - nanos.getAsLong()) {
            TimeUnit.NANOSECONDS.timedWait(this, rest);
        }
        return ended;
    }

    /**
     * Renews the addresses if a renewal is due. Called between waits for the network, because the waits for several
     * addresses can add up to more than the address lifetime. A failure is ignored, because the regular renewal reports
     * it.
     */
    private void renewIfDue(List<PlacedAddress> assigned) throws InterruptedException {
        if (nanos.getAsLong() - renewedNanos >= RENEWAL_NANOS) {
            var unused = renew(assigned);
        }
    }

    private Optional<String> renew(List<PlacedAddress> assigned) throws InterruptedException {
        renewedNanos = nanos.getAsLong();
        for (PlacedAddress each : assigned) {
            int seconds = lifetime();
            Optional<String> failure = seconds == 0 ? Optional.empty() : each.assign(seconds);
            if (failure.isPresent()) {
                return failure;
            }
        }
        return Optional.empty();
    }

    /**
     * Checks whether another host uses one of the addresses. In the first check, a conflict becomes a {@link #problem},
     * and this host leaves the address to the other host. In later checks, a conflict is only reported, and this host
     * announces the address again to bring clients back.
     */
    private void findConflict(boolean isFirst) throws InterruptedException {
        Optional<String> found = Optional.empty();
        for (PlacedAddress each : all) {
            renewIfDue(all);
            Optional<String> other = each.conflict(LATER_ANSWER_TIMEOUT);
            if (other.isPresent() && !isFirst) {
                each.announce(ANSWER_TIMEOUT);
            }
            found = found.or(() -> other);
        }
        if (isFirst) {
            problem = found;
        } else {
            conflict = found;
        }
    }

    /**
     * Returns the lifetime for an address in seconds, or 0 if this node's lease may have expired. Also records the
     * earliest time at which another node could run the package.
     */
    private synchronized int lifetime() {
        long now = nanos.getAsLong();
        Duration left = free.get();
        if (left.isZero()) {
            return 0;
        }
        freeAtNanos = OptionalLong.of(now + left.toNanos());
        return LIFETIME_SECONDS;
    }
}
