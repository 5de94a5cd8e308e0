package io.arewealive.core.packages.host;

import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import io.arewealive.exec.Execution.ExecutionOutcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether this process may change the host's IP addresses, which requires root or CAP_NET_ADMIN. The check
 * brings the loopback interface up, which has no effect. Its result is cached.
 */
final class AddressRights {

    private static final Duration CALL = Duration.ofSeconds(5);
    private static final String TRY = "PATH=$PATH:/usr/sbin:/sbin; ip link set dev lo up";

    private final NodeExec exec;

    private boolean known;
    private Optional<String> refusal = Optional.empty();

    AddressRights(NodeExec exec) {
        this.exec = exec;
    }

    /** Returns why this process may not change addresses; empty if it may, or if the check could not run. */
    synchronized Optional<String> refusal() {
        if (!known) {
            try {
                Execution tried = exec.runUnrecorded("ip", ProgramCall.of(List.of("/bin/sh", "-c", TRY), CALL));
                known = tried.isDone() || tried.outcome() == ExecutionOutcome.FAILED;
                refusal = known && !tried.isDone() ? Optional.of(explain(tried)) : Optional.empty();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return refusal;
    }

    private static String explain(Execution failed) {
        return "this server lacks permission to change the IP addresses of its host ("
                + failed.err().strip()
                + "); run it as root, or give it AmbientCapabilities=CAP_NET_ADMIN CAP_NET_RAW in its systemd unit,"
                + " and restart it";
    }
}
