package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.publish.KeyHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** One start of a node, as the application in it sees it. Nothing runs while it is paused, or after its end. */
public abstract class SimProcess {
    public final SimHost host;
    public final ControllerContext context;
    final SimWork work;
    final KeyHistory history = new KeyHistory();
    private final World world;
    private final LocalCluster cluster;
    long resumedNanos;
    Answers answers = Answers.NORMAL;

    /** What happens to the writes of this process, as if its node were overloaded. */
    enum Answers {
        NORMAL,
        /** Nothing is written, and the caller learns that. */
        REJECTED,
        /** Nothing is written, and the outcome is unknown. */
        LOST,
        /** The write is applied, and the outcome is unknown. */
        UNKNOWN,
        /** The write is applied after its caller has given up. */
        APPLIED_LATE,
        /** The write is applied, and the outcome arrives seconds later. */
        LATE,
        /** The next grant or renewal is answered a little late, and all further ones are lost. Its holder then uses all the time that it assumes. */
        FADING,
        /** Any of these for each write. */
        ANY
    }

    SimProcess(World world, SimHost host) {
        this.world = world;
        this.cluster = world.cluster;
        this.host = host;
        this.context = new ControllerContext(
                host.starts.last(),
                host::snapshot,
                new ReplicatedRecords(() -> host.snapshot().keys().view(), history),
                this::submit,
                Optional.empty(),
                () -> host.ownNanos(cluster.nanos()),
                () -> Instant.ofEpochMilli(cluster.now(host).wallMillis()));
        this.work = new SimWork(world, this);
    }

    public abstract boolean isRunning();

    /** Passes a command to the store. */
    abstract void send(CommandId id, Command command, Duration timeout, Consumer<Outcome> then);

    /** Work that was paused needs a moment to stop. */
    final boolean wasJustPaused() {
        return host.frozen || cluster.nanos() < resumedNanos + 300 * MILLI;
    }

    final void after(long nanos, Runnable action) {
        cluster.after(nanos, () -> {
            if (isRunning() && (host.frozen || host.published.isEmpty())) {
                after(20 * MILLI, action);
            } else if (isRunning()) {
                action.run();
            }
        });
    }

    final void startThread(Runnable body) {
        var thread = new SimThread(this, body);
        world.threads.add(thread);
        thread.start();
        thread.proceed();
    }

    /** A request and its outcome may each be delayed, and the caller gives up at its timeout. */
    private void submit(Optional<CommandId> earlier, Command command, Duration timeout, Consumer<Outcome> then) {
        CommandId id = earlier.orElseGet(() -> new CommandId(new UUID(0, world.random.nextLong())));
        var isAnswered = new AtomicBoolean();
        Consumer<Outcome> once = outcome -> {
            if (!isAnswered.getAndSet(true)) {
                world.trace.reached(
                        "renewal with an unknown outcome", outcome instanceof Outcome.Unknown && command.isRenewal());
                then.accept(outcome);
            }
        };
        Answers fate = answers == Answers.ANY ? Plan.any(world.random, Answers.values()) : answers;
        if (fate != Answers.REJECTED && fate != Answers.LOST) {
            Consumer<Outcome> reply = outcome -> {
                boolean isLast = answers == Answers.FADING
                        && outcome instanceof Outcome.Done done
                        && (done.lease() != 0 || command.isRenewal());
                answers = isLast ? Answers.LOST : answers;
                after(
                        isLast
                                ? world.random.nextLong(Plan.any(world.random, 500, 1_500) * MILLI)
                                : delay(fate == Answers.LATE),
                        () -> once.accept(outcome));
            };
            after(
                    delay(fate == Answers.APPLIED_LATE),
                    () -> send(id, command, timeout, fate == Answers.UNKNOWN ? outcome -> {} : reply));
        }
        long patience = switch (fate) {
            case NORMAL, LATE, FADING, ANY -> timeout.toNanos() + MILLI;
            case REJECTED, LOST, UNKNOWN, APPLIED_LATE -> world.random.nextLong(300 * MILLI);
        };
        after(
                patience,
                () -> once.accept(
                        fate == Answers.REJECTED
                                ? new Outcome.NoLeader(id, "no leader")
                                : new Outcome.Unknown(id, "no answer")));
    }

    private long delay(boolean isCertain) {
        return isCertain || world.random.nextInt(25) < cluster.network.slowPercent
                ? world.random.nextLong(Plan.any(world.random, 2, 5) * SECOND)
                : 0;
    }
}
