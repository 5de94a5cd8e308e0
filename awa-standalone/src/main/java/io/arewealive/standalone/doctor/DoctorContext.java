package io.arewealive.standalone.doctor;

import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.status.ClusterStatus;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The input of the checks.
 *
 * @param config the settings of a server that would be started here; empty if they are invalid
 * @param data the data directory
 * @param status the status of the running server; empty if none responds
 * @param pid the process id of the running server
 * @param peers the nodes to connect to
 * @param now the current time by this machine's clock
 */
public record DoctorContext(
        Optional<AwaConfig> config,
        Path data,
        Optional<ClusterStatus> status,
        OptionalLong pid,
        List<HostPort> peers,
        Instant now) {

    /** Copies the list. */
    public DoctorContext {
        peers = List.copyOf(peers);
    }
}
