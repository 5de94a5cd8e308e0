package io.arewealive.standalone.doctor;

import java.util.List;
import java.util.stream.Stream;

/** Runs all checks, one after the other. A check that fails with an exception is reported, and the others continue. */
public final class Doctor {

    private static final List<Check> CHECKS = List.of(
            new Check("software", SoftwareCheck::findings),
            new Check("limits", LimitsCheck::findings),
            new Check("packages", PackagesCheck::findings),
            new Check("resources", ResourcesCheck::findings),
            new Check("fence", FenceCheck::findings),
            new Check("processes", InitCheck::findings),
            new Check("network", AddressesCheck::findings),
            new Check("port", PortCheck::findings),
            new Check("data", DiskCheck::findings),
            new Check("keys", KeysCheck::findings),
            new Check("cluster", ClusterCheck::findings),
            new Check("peer", PeersCheck::findings));

    private Doctor() {}

    private record Check(String subject, Examination findings) {}

    @FunctionalInterface
    private interface Examination {
        List<Finding> apply(DoctorContext context) throws InterruptedException;
    }

    /** Returns all findings, in the order of the checks. */
    public static List<Finding> examine(DoctorContext context) {
        return CHECKS.stream().flatMap(look -> run(look, context)).toList();
    }

    private static Stream<Finding> run(Check check, DoctorContext context) {
        try {
            return check.findings().apply(context).stream();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Stream.of(Finding.warn(check.subject(), "the check was interrupted", "run awa doctor again"));
        } catch (RuntimeException e) {
            return Stream.of(
                    Finding.warn(check.subject(), "the check failed: " + e, "this is a bug; please report it"));
        }
    }
}
