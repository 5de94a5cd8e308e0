package io.arewealive.core.packages;

import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.process.guard.StopSupervisor;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** A model of the {@link StopSupervisor} with one package. */
final class SimSupervisor {
    private static final long RETRY = 5 * SimCluster.SECOND;

    final String digest;
    private final SimHost host;
    private final SimServer owner;
    private Optional<Presence.Run> run = Optional.empty();
    private Duration limit = Duration.ZERO;
    private long permittedUntil = Long.MAX_VALUE;
    private boolean isEnding;
    private long nextStop;

    SimSupervisor(SimHost host, SimServer owner) {
        this.host = host;
        this.owner = owner;
        this.digest = host.name + "-shell-" + host.cluster.trace.size();
        host.log("starts " + digest);
        host.supervisors.add(this);
    }

    boolean isAlive() {
        return host.supervisors.contains(this);
    }

    boolean isEnding() {
        return isEnding;
    }

    /** Sets the run, and for how long it is permitted; zero leaves the permission as it is. */
    void hold(Optional<Presence.Run> current, Duration stop, Duration permitted) {
        if (!isEnding) {
            run = current;
            limit = stop;
            permittedUntil = permitted.isZero() ? permittedUntil : host.cluster.now + permitted.toNanos();
        }
    }

    /** Models the expiry of the permission of another package, whose stop takes this long. */
    void endSlowly(long seconds) {
        isEnding = true;
        nextStop = host.cluster.now + seconds * SimCluster.SECOND;
    }

    void tick() {
        isEnding |= !host.server.equals(Optional.of(owner)) || (run.isPresent() && host.cluster.now >= permittedUntil);
        if (isEnding && host.cluster.now >= nextStop) {
            nextStop = Long.MAX_VALUE;
            if (host.killAt.isEmpty()
                    && run.filter(Presence.Run::reliesOnTimeout).isPresent()) {
                host.killAt = OptionalLong.of(permittedUntil + limit.toNanos());
            }
            run.ifPresentOrElse(any -> host.callStop(limit, this::stopped), () -> stopped(true));
        }
    }

    private void stopped(boolean isStopped) {
        run.ifPresent(any -> host.watchdog.stopEnded(isStopped));
        String secret = isStopped ? digest : run.orElseThrow().failureDigest();
        for (SimHost other : host.cluster.hosts) {
            if (other != host && !host.isCut() && !other.isCut() && host.cluster.random.nextInt(10) > 0) {
                other.server.ifPresent(server -> server.receive(secret));
            }
        }
        if (isStopped || host.server.isPresent()) {
            host.supervisors.remove(this);
        }
        nextStop = host.cluster.now + RETRY;
    }
}
