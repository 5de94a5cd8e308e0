package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.machine.NodeMachine;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Now;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the state machine of the node on the thread {@code awa-loop}: takes inputs from the mailbox, steps the machine,
 * executes its effects, and sleeps until the next input or the machine's next deadline. Measures its own delay and
 * passes it to the machine.
 */
public final class NodeLoop implements AutoCloseable {

    private static final int MAX_INPUTS_PER_STEP = 1_024;
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(2);

    private final NodeMachine machine;
    private final Mailbox mailbox;
    private final Consumer<Effect> effects;
    private final Supplier<Now> clock;
    private final Thread thread;
    private final StepDelay delay = new StepDelay();
    private volatile boolean stopping;

    /**
     * Creates a loop that has not been started.
     *
     * @param onDeath called if the machine or the execution of its effects fails, which stops the loop
     */
    public NodeLoop(
            Threads threads,
            NodeMachine machine,
            Mailbox mailbox,
            Consumer<Effect> effects,
            Supplier<Now> clock,
            Consumer<Throwable> onDeath) {
        this.machine = machine;
        this.mailbox = mailbox;
        this.effects = effects;
        this.clock = clock;
        this.thread = threads.critical("awa-loop-" + threads.node(), this::run, onDeath);
    }

    /** Starts the thread that owns the machine. */
    public void start() {
        thread.start();
    }

    private void run() {
        List<Input> inputs = new ArrayList<>();
        try {
            step(inputs, 0);
            while (!stopping) {
                long deadline = machine.deadlineNanos();
                mailbox.take(inputs, MAX_INPUTS_PER_STEP, deadline - clock.get().nanos(), machine.canDeferInputs());
                step(inputs, deadline);
                inputs.clear();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void step(List<Input> inputs, long deadline) {
        Now now = clock.get();
        machine.step(inputs, now, delay.ofStep(now.nanos(), deadline)).forEach(effects);
    }

    /** Stops the thread; inputs in the mailbox are lost. Idempotent. */
    @Override
    public void close() {
        stopping = true;
        thread.interrupt();
        Threads.join(thread, JOIN_TIMEOUT);
    }
}
