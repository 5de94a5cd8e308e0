package io.arewealive.core.packages;

import io.arewealive.core.packages.records.PackageView;
import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.stream.Stream;

/** Reports standby nodes whose periodic status check claims that the package also runs there. */
final class StandbyProblems {
    private StandbyProblems() {}

    static Stream<Problem> of(PackageView view) {
        return view.presences()
                .filter(each ->
                        each.host().facts().history().seesOtherRun() && !each.mayRun() && !view.isLost(each.node()))
                .map(each -> new Problem(
                        ProblemCode.PACKAGE_UNCONFIRMED,
                        Severity.INFO,
                        SubjectKind.PACKAGE.of(view.name()),
                        "its status command on " + view.nameOf(each)
                                + " reports that it runs there, too, but may be seeing the package on the active node",
                        "if it does run on " + view.nameOf(each)
                                + ", stop it there; otherwise let that command check only its own host"));
    }
}
