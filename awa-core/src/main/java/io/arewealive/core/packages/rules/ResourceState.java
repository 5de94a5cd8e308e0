package io.arewealive.core.packages.rules;

/**
 * The state that a status command or a resource agent has reported on this host. {@link StatusPhase} interprets the
 * state.
 */
public sealed interface ResourceState {
    /** Returns a sentence for operators. */
    String detail();

    /** The package is running. Outside of a run, this is reported if any one resource is running. */
    record Running(String detail) implements ResourceState {}

    /** The package is running only partly, or with a fault. */
    record Degraded(String detail) implements ResourceState {}

    /** The package is stopped. During a run, this is reported if any one resource is stopped. */
    record Stopped(String detail) implements ResourceState {}

    /** The command has reported an error. */
    record Failed(String detail) implements ResourceState {}

    /** The command was started, but did not return an exit code. */
    record TimedOut(String detail) implements ResourceState {}

    /** The command could not be started. */
    record Unknown(String detail) implements ResourceState {}

    /** A program is missing, or an agent says that it cannot work on this host. */
    record NotInstalled(String detail) implements ResourceState {}
}
