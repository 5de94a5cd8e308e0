package io.arewealive.core.fleet.service;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import java.time.Instant;
import java.util.Optional;

/**
 * The state that operators want a service, an instance or a check to be in.
 *
 * @param role overrides the role in the resource's settings
 * @param stopped whether an action stopped the resource, so that its absence causes no alert
 * @param maintenance the maintenance window
 * @param acknowledgement the acknowledgement of a problem
 */
public record DesiredServiceState(
        Optional<String> role,
        boolean stopped,
        Optional<ResourceMaintenance> maintenance,
        Optional<Acknowledgement> acknowledgement) {

    /**
     * An operator's acknowledgement of a problem, which suppresses alerts until the state changes.
     *
     * @param by who acknowledged the problem
     * @param since when the acknowledged state began
     */
    public record Acknowledgement(String by, Instant since) {}

    /** The default desired state: running, with the role from the settings. */
    public static final DesiredServiceState DEFAULT =
            new DesiredServiceState(Optional.empty(), false, Optional.empty(), Optional.empty());

    /** Returns a copy with another role. */
    public DesiredServiceState withRole(String newRole) {
        return new DesiredServiceState(Optional.of(newRole), stopped, maintenance, acknowledgement);
    }

    /** Returns a copy with the given value of the stopped flag. */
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

    /** Returns the maintenance window, unless it has expired. */
    public Optional<ResourceMaintenance> maintenanceAt(Instant now) {
        return maintenance.filter(each -> each.until().isAfter(now));
    }
}
