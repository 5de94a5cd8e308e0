package io.arewealive.core.node.deferred;

import io.arewealive.core.failover.leadership.Participation;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipListener;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.internal.StopTimeouts;
import io.arewealive.part.Registration;
import io.arewealive.spi.LeaderCalls;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** A candidacy that was declared before the node started. Thread-safe. */
final class DeferredLeadership implements Leadership, LeaderCalls {

    private final String name;
    private final DeferredStart start;
    private final Consumer<DeferredLeadership> onClose;
    private volatile Optional<Leadership> actual = Optional.empty();
    private volatile boolean isClosed;

    DeferredLeadership(String name, DeferredStart start, Consumer<DeferredLeadership> onClose) {
        this.name = name;
        this.start = start;
        this.onClose = onClose;
    }

    void enter(LeadershipOptions options) {
        start.whenStarted(node -> actual = Optional.of(node.failover().leadership(name, options)));
    }

    private void whenEntered(Consumer<Leadership> call) {
        start.whenStarted(node -> actual.ifPresent(call));
    }

    private Optional<Leadership> poll() {
        start.begin();
        return isClosed ? Optional.empty() : actual;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public OptionalLong token() {
        return poll().map(Leadership::token).orElse(OptionalLong.empty());
    }

    @Override
    public Optional<Registration> beginCall() {
        return poll().flatMap(entered -> ((LeaderCalls) entered).beginCall());
    }

    @Override
    public boolean awaitLeadership(Duration timeout) throws InterruptedException {
        Optional<Duration> remaining = isClosed || actual.isPresent() ? Optional.of(timeout) : start.awaitEnd(timeout);
        Optional<Leadership> entered = poll();
        return remaining.isPresent() && entered.isPresent() && entered.get().awaitLeadership(remaining.get());
    }

    @Override
    public void addListener(LeadershipListener listener) {
        Objects.requireNonNull(listener, "listener");
        requireOpen();
        whenEntered(entered -> entered.addListener(listener));
    }

    @Override
    public void removeListener(LeadershipListener listener) {
        whenEntered(entered -> entered.removeListener(listener));
    }

    @Override
    public void whileLeader(LeaderTask task) {
        Objects.requireNonNull(task, "task");
        requireOpen();
        whenEntered(entered -> entered.whileLeader(task));
    }

    private void requireOpen() {
        if (isClosed || start.isCanceled()) {
            throw Participation.closed(name);
        }
    }

    @Override
    public void setStopTimeout(Duration time) {
        StopTimeouts.require(time);
        whenEntered(entered -> entered.setStopTimeout(time));
    }

    @Override
    public void resign() {
        actual.ifPresent(Leadership::resign);
    }

    @Override
    public void close() {
        isClosed = true;
        whenEntered(Leadership::close);
        onClose.accept(this);
    }
}
