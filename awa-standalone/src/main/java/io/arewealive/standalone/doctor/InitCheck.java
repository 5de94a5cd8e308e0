package io.arewealive.standalone.doctor;

import java.util.List;

/**
 * Warns if the server is process 1 of its container. In that case, child processes that have exited are not reaped, and
 * {@code kill -0} still finds them.
 */
final class InitCheck {

    private InitCheck() {}

    static List<Finding> findings(DoctorContext context) {
        return context.pid().orElse(0) == 1
                ? List.of(Finding.warn(
                        "processes",
                        "the server is process 1, which must reap zombie processes: a package control script that"
                                + " looks up a process by its PID will still find the process after it exits",
                        "run an init process as process 1, for example with: docker run --init"))
                : List.of();
    }
}
