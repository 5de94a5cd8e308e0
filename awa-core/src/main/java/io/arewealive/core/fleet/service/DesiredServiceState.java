package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import java.time.Instant;
import java.util.Optional;

/**
 * The state that operators want a service, an instance or a check to be in.
 *
 * @param role overrides the role in its settings
 * @param stopped whether an action stopped it, so that its absence causes no alert
 * @param maintenance its maintenance window
 * @param acknowledgement the acknowledgement of a problem
 */
public record DesiredServiceState(
        Optional<String> role,
        boolean stopped,
        Optional<ResourceMaintenance> maintenance,
        Optional<Acknowledgement> acknowledgement) {

    /**
     * Acknowledges a problem, which suppresses alerts until the state changes.
     *
     * @param by who acknowledged it
     * @param since when the acknowledged state began
     */
    public record Acknowledgement(String by, Instant since) {}

    /** Running, with the role in its settings. */
    public static final DesiredServiceState DEFAULT =
            new DesiredServiceState(Optional.empty(), false, Optional.empty(), Optional.empty());

    /** Returns a copy with another role. */
    public DesiredServiceState withRole(String newRole) {
        return new DesiredServiceState(Optional.of(newRole), stopped, maintenance, acknowledgement);
    }

    /** Returns a copy that is stopped or not. */
    public DesiredServiceState stopped(boolean now) {
        return new DesiredServiceState(role, now, maintenance, acknowledgement);
    }

    /** Returns a copy with another maintenance window, or with none. */
    public DesiredServiceState withMaintenance(Optional<ResourceMaintenance> now) {
        return new DesiredServiceState(role, stopped, now, acknowledgement);
    }

    /** Returns a copy with an acknowledged problem. */
    public DesiredServiceState acknowledgement(Acknowledgement by) {
        return new DesiredServiceState(role, stopped, maintenance, Optional.of(by));
    }

    /** Returns the maintenance window unless it has ended. */
    public Optional<ResourceMaintenance> maintenanceAt(Instant now) {
        return maintenance.filter(each -> each.until().isAfter(now));
    }
}
