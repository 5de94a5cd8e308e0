package io.arewealive.core.fleet.service;

/** What systemd reports about the units that the commands of a service start. */
public sealed interface UnitState {

    /** A unit is starting or stopping, or has a queued job. */
    record Changing(String unit) implements UnitState {}

    /** The most recently started unit has been active since this time of the monotonic clock. */
    record Active(String unit, long sinceNanos) implements UnitState {}

    /** A unit has failed, or all units are inactive. */
    record Down(String unit) implements UnitState {}

    /** systemd does not respond, or knows none of the units. */
    record Unknown() implements UnitState {}
}
