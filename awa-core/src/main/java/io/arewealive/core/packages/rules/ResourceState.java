package io.arewealive.core.packages.rules;

/** What a status command or a resource agent has reported on this host. {@link StatusPhase} says what follows from it. */
public sealed interface ResourceState {
    /** Returns a sentence for operators. */
    String detail();

    /** It runs. Outside of a run, one resource that runs is enough. */
    record Running(String detail) implements ResourceState {}

    /** It runs only in part, or with a fault. */
    record Degraded(String detail) implements ResourceState {}

    /** It is stopped. During a run, one resource that is stopped is enough. */
    record Stopped(String detail) implements ResourceState {}

    /** The command has reported an error. */
    record Failed(String detail) implements ResourceState {}

    /** The command has begun, and has ended without an exit code. */
    record TimedOut(String detail) implements ResourceState {}

    /** The command could not be started. */
    record Unknown(String detail) implements ResourceState {}

    /** A program is missing, or an agent says that it cannot work on this host. */
    record NotInstalled(String detail) implements ResourceState {}
}
