package io.arewealive.snmp;

import io.arewealive.StartException;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.Optional;
import org.snmp4j.security.SecurityProtocols;
import org.snmp4j.security.UsmTimeTable;
import org.snmp4j.version.VersionInfo;

/**
 * Checks the SNMP4J version on the class path; the application chooses that version. Each check tests for the newest
 * SNMP4J feature that the agent or the notifications need.
 */
final class Snmp4jVersion {

    private static final String SUPPORTED =
            "the agent needs version 3.5 or later of org.snmp4j:snmp4j, and notifications need 3.13.1 or later";

    private Snmp4jVersion() {}

    /**
     * Checks that the agent can run with the SNMP4J version on the class path.
     *
     * @throws StartException if SNMP4J is missing or too old
     */
    static void requireAgent() {
        try {
            var unused = new SecurityProtocols(SecurityProtocols.SecurityProtocolSet.none);
        } catch (LinkageError e) {
            throw new StartException(
                    StartException.Reason.INCOMPLETE, "the class path has " + found() + ", but " + SUPPORTED, e);
        }
    }

    /**
     * Returns a problem if SNMP4J is too old to send notifications, and empty otherwise. Older versions cannot limit
     * the number of receiver engines that they cache.
     */
    static Optional<Problem> problemOfNotifications(String node) {
        try {
            var unused = UsmTimeTable.class.getMethod("setMaxDiscoveredEntries", int.class);
            return Optional.empty();
        } catch (NoSuchMethodException e) {
            return Optional.of(new Problem(
                    ProblemCode.INTERFACE_FAILED,
                    Severity.WARNING,
                    "snmp",
                    node + " sends no notifications: the class path has " + found() + ", but " + SUPPORTED,
                    "upgrade SNMP4J in the application, or remove the settings awa.snmp.trap.*"));
        }
    }

    private static String found() {
        try {
            return "SNMP4J " + VersionInfo.getVersion();
        } catch (LinkageError e) {
            return "no usable SNMP4J";
        }
    }
}
