package io.arewealive.core.packages;

import io.arewealive.core.packages.records.PackageView;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.stream.Stream;

/** Announces that a package with block storage and no fencing will be blocked if its host is lost. */
public final class StorageProblems {
    public static final String MESSAGE =
            "it uses block storage without fencing, so there will be no automatic failover after a host loss";
    public static final String REMEDY = "set up fence agents (awa.packages.fence), or set watchdog=yes in its file";

    private StorageProblems() {}

    /** The problem is informational, because an operator may prefer a manual failover to fencing. */
    static Stream<Problem> of(PackageView view) {
        return view.presences()
                .filter(each -> each.mayRun() && each.run().hasUnfencedStorage() && !view.isLost(each.node()))
                .limit(1)
                .map(each -> new Problem(
                        ProblemCode.FENCE_UNAVAILABLE,
                        Severity.INFO,
                        SubjectKind.PACKAGE.of(view.name()),
                        MESSAGE,
                        REMEDY));
    }
}
