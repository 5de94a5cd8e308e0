package io.arewealive.core.fleet.service;

/** The state of the systemd units that a service's commands start. */
public sealed interface UnitState {

    /** A unit is starting or stopping, or has a queued job. */
    record Changing(String unit) implements UnitState {}

    /** The most recently started unit is active, and has been since {@code sinceNanos} on the monotonic clock. */
    record Active(String unit, long sinceNanos) implements UnitState {}

    /** A unit has failed, or all units are inactive. */
    record Down(String unit) implements UnitState {}

    /** systemd does not respond, or knows none of the units. */
    record Unknown() implements UnitState {}
}
