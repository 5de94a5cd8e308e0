package io.arewealive.core.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class MutesTest {
    private static Problem warning(ProblemCode code, String subject) {
        return new Problem(code, Severity.WARNING, subject, "it is broken", "mend it");
    }

    /** The viewer is a. */
    @ParameterizedTest
    @CsvSource(textBlock = """
        NODE_OFFLINE,       b,               b,          INFO
        NODE_OFFLINE,       b,               a,          WARNING
        NODE_OFFLINE,       b,               cluster,    INFO
        TOO_FEW_INSTANCES,  instances,       cluster,    INFO
        LEADER_TASK_FAILED, leadership x,    cluster,    INFO
        POOL_EXHAUSTED,     database,        a,          INFO
        POOL_EXHAUSTED,     database,        b,          WARNING
        HOOK_NOT_STOPPED,   driver vip,      a,          WARNING
        HOOK_NOT_STOPPED,   driver vip,      cluster,    WARNING
        JOB_FAILED,         schedule report, cluster,    INFO
        JOB_FAILED,         schedule report, a,          WARNING
        JOB_OVERDUE,        schedule report, cluster,    INFO
        LOCK_ORPHANED,      lock import,     cluster,    INFO
        RECORD_UNREADABLE,  schedule report, cluster,    WARNING
        PACKAGE_FAILED,     package db,      package db, INFO
        PACKAGE_FAILED,     package db,      package ip, WARNING
        PACKAGE_UNUSABLE,   package db,      a,          WARNING
        PACKAGE_RUNS_TWICE, package db,      package db, WARNING
        """)
    void maintenanceMutesWhatThePolicyNames(ProblemCode code, String subject, String window, Severity expected) {
        var mutes = new Mutes("a", window.length() == 1 ? Set.of(window) : Set.of(), Set.of(window));

        assertEquals(expected, mutes.apply(warning(code, subject)).severity());
    }

    @ParameterizedTest
    @EnumSource(ProblemCode.class)
    void problemOnANodeInMaintenanceIsMutedUnlessNothingMutesIt(ProblemCode code) {
        var mutes = new Mutes("a", Set.of("b"), Set.of("b"));
        boolean isMuted = !Set.of(AlertPolicy.Mute.NEVER, AlertPolicy.Mute.CLUSTER)
                .contains(AlertPolicy.of(code).mute());

        assertEquals(
                isMuted ? Severity.INFO : Severity.WARNING,
                mutes.apply(warning(code, "it"), "b").severity());
        assertEquals(Severity.WARNING, mutes.apply(warning(code, "it"), "c").severity());
    }
}
