package io.arewealive.snmp.trap;

import io.arewealive.snmp.agent.MessageOutcome;
import java.net.UnknownHostException;
import java.util.Map;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.OID;

/**
 * The reason why a notification was not delivered, worded for operators.
 *
 * @param cause the cause
 * @param remedy what the operator should do
 */
record DeliveryError(String cause, String remedy) {

    private static final String CHECK_USERS = "compare its createUser lines with those of awa mib --snmptrapd";
    private static final String CHECK_RECEIVER = "restart it, or find out which program responds in its place";
    private static final Map<OID, String> CAUSES_BY_REPORT = Map.of(
            SnmpConstants.usmStatsUnknownUserNames, "it does not know the user %s",
            SnmpConstants.usmStatsWrongDigests, "it has a different password or auth-protocol for the user %s",
            SnmpConstants.usmStatsDecryptionErrors, "it has a different priv-password or priv-protocol for the user %s",
            SnmpConstants.usmStatsUnsupportedSecLevels, "it has the user %s without authentication and privacy");

    /** Explains why the receiver did not accept a notification. */
    static DeliveryError of(Receiver receiver, MessageOutcome answer) {
        if (answer.report().isEmpty()) {
            return answer.isAnswered()
                    ? new DeliveryError(
                            "it responds, but does not confirm",
                            "check that it accepts the user " + user(receiver) + " with the same priv-password")
                    : new DeliveryError("no answer", noAnswerRemedy(receiver));
        }
        OID report = answer.report().get();
        if (CAUSES_BY_REPORT.containsKey(report)) {
            return new DeliveryError(CAUSES_BY_REPORT.get(report).formatted(user(receiver)), CHECK_USERS);
        }
        if (report.equals(SnmpConstants.usmStatsUnknownEngineIDs)
                || report.equals(SnmpConstants.usmStatsNotInTimeWindows)) {
            return new DeliveryError("it keeps requesting its own engine id and time", CHECK_RECEIVER);
        }
        return new DeliveryError("it responds with a report about " + report, CHECK_RECEIVER);
    }

    /** Explains why a notification could not be sent. */
    static DeliveryError of(Receiver receiver, Exception failure) {
        String setting = "correct awa.snmp.trap." + receiver.name() + ".target";
        return failure instanceof UnknownHostException
                ? new DeliveryError("its host cannot be resolved", setting + ", or the name resolution")
                : new DeliveryError("cannot be sent: " + failure.getMessage(), setting + ", or the route to it");
    }

    private static String noAnswerRemedy(Receiver receiver) {
        return "check that it runs"
                + (receiver.user().isPresent() ? "" : ", that it accepts this community")
                + " and that firewalls allow UDP";
    }

    private static String user(Receiver receiver) {
        return receiver.user().orElse("");
    }
}
