package io.arewealive.core.failover.leadership;

import io.arewealive.internal.DriverRun;
import io.arewealive.status.Problem;
import java.util.Optional;

/** A hook in this process, as a listener of its leadership. */
interface LocalHook extends StoppableListener {

    /** Returns the run that calls the hook. */
    DriverRun run();

    /** Returns why the hook is not started on the leader, other than a failed call. */
    default Optional<Problem> waitProblem() {
        return Optional.empty();
    }

    /** Reports an exit proof, which may come from the stop supervisor of this hook on another node. */
    default void processEnded(String exitProofDigest) {}

    /** Stops the hook, and waits for its stop call. */
    default void close() {
        run().close();
    }

    @Override
    default boolean isWork() {
        return !run().isNotification();
    }

    @Override
    default Optional<String> hook() {
        return Optional.of(run().status().name());
    }

    /** Waits until the driver has stopped if the leadership was lost. */
    @Override
    default void changed(boolean leads, long token) {
        try {
            if (!leads) {
                run().awaitStop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
