package io.arewealive.core.packages.records;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The state that operators want for a package.
 *
 * @param run whether the package should run
 * @param move the name of the node that an operator moved the package to, which is preferred to all others
 * @param ban the expiry time of each ban, by the name of the node that must not run the package
 * @param rest the maintenance window of the package
 * @param keepsRunning true if the package keeps running while its server restarts during that window
 */
public record DesiredPackageState(
        boolean run,
        Optional<String> move,
        Map<String, Instant> ban,
        Optional<ResourceMaintenance> rest,
        boolean keepsRunning) {

    /** The default state, in which the package runs on any node that can run it. */
    public static final DesiredPackageState DEFAULT =
            new DesiredPackageState(true, Optional.empty(), Map.of(), Optional.empty(), false);

    /** Copies the map. */
    public DesiredPackageState {
        ban = Map.copyOf(ban);
    }

    /** Returns a copy with the given value of {@code run}. */
    public DesiredPackageState running(boolean now) {
        return new DesiredPackageState(now, move, ban, rest, keepsRunning);
    }

    /** Returns a copy that prefers this node to all others, and lifts its ban. */
    public DesiredPackageState movedTo(String node) {
        return new DesiredPackageState(run, Optional.of(node), without(node), rest, keepsRunning);
    }

    /** Returns a copy without a preferred node. */
    public DesiredPackageState unbound() {
        return new DesiredPackageState(run, Optional.empty(), ban, rest, keepsRunning);
    }

    /** Returns a copy that bans this node until the given time. */
    public DesiredPackageState banned(String node, Instant until) {
        Map<String, Instant> all = new TreeMap<>(ban);
        all.put(node, until);
        return new DesiredPackageState(run, move.filter(to -> !to.equals(node)), all, rest, keepsRunning);
    }

    /** Returns a copy without the ban of this node. */
    public DesiredPackageState unbanned(String node) {
        return new DesiredPackageState(run, move, without(node), rest, keepsRunning);
    }

    /** Returns a copy with this maintenance window, or without one. */
    public DesiredPackageState resting(Optional<ResourceMaintenance> now) {
        return new DesiredPackageState(run, move, ban, now, false);
    }

    /** Returns a copy with a maintenance window in which the package keeps running while its server restarts. */
    public DesiredPackageState keptRunning(ResourceMaintenance window) {
        return new DesiredPackageState(run, move, ban, Optional.of(window), true);
    }

    /** Returns a copy in which the function has been applied to all node names. */
    public DesiredPackageState renamed(UnaryOperator<String> names) {
        Map<String, Instant> all = new TreeMap<>();
        ban.forEach(
                (node, until) -> all.merge(names.apply(node), until, (one, other) -> one.isAfter(other) ? one : other));
        return new DesiredPackageState(run, move.map(names), all, rest, keepsRunning);
    }

    private Map<String, Instant> without(String node) {
        Map<String, Instant> all = new TreeMap<>(ban);
        all.remove(node);
        return all;
    }

    public boolean isBanned(String node, Instant now) {
        Instant until = ban.get(node);
        return until != null && until.isAfter(now);
    }

    /** Returns the maintenance window, unless it is over. */
    public Optional<ResourceMaintenance> restAt(Instant now) {
        return rest.filter(each -> each.until().isAfter(now));
    }
}
