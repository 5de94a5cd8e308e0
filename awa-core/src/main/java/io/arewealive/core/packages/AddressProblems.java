package io.arewealive.core.packages;

import io.arewealive.internal.SubjectKind;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;

/** Reports faults of the virtual IP addresses that this node has assigned. */
final class AddressProblems {
    private AddressProblems() {}

    static List<Problem> of(String name, String node, List<String> faults) {
        return faults.isEmpty()
                ? List.of()
                : List.of(new Problem(
                        ProblemCode.PACKAGE_ADDRESS_IMPAIRED,
                        Severity.WARNING,
                        SubjectKind.PACKAGE.of(name),
                        "on " + node + ", " + String.join("; ", faults),
                        "fix the cause on " + node + ", and on the other hosts of the package"));
    }
}
