package io.arewealive.snmp.trap;

import io.arewealive.check.CheckStatus;
import io.arewealive.event.Event;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.PackageStatus;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.internal.AlertDetails;
import io.arewealive.internal.show.Words;
import io.arewealive.snmp.mib.AwaMib;
import io.arewealive.snmp.mib.NameIndexes;
import io.arewealive.snmp.mib.NotificationType;
import io.arewealive.snmp.mib.Syntax;
import io.arewealive.snmp.mib.View;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.snmp4j.PDU;
import org.snmp4j.ScopedPDU;
import org.snmp4j.mp.SnmpConstants;
import org.snmp4j.smi.Integer32;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.OctetString;
import org.snmp4j.smi.TimeTicks;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/**
 * Creates the PDUs of notifications. Values that the event contains are taken from the event, so they describe the time
 * of the event rather than the current state.
 */
final class NotificationPayload {

    private static final List<String> ALERT_OBJECTS = List.of("awaEventAlert", "awaEventAlertCode");

    private final AwaMib mib;

    NotificationPayload(AwaMib mib) {
        this.mib = mib;
    }

    /** Creates the notification with the given name for an event. */
    PDU of(String noticeName, Event event, View view, long upHundredths) {
        NotificationType type = mib.notice(noticeName);
        var pdu = new ScopedPDU();
        pdu.add(new VariableBinding(SnmpConstants.sysUpTime, new TimeTicks(upHundredths)));
        pdu.add(new VariableBinding(SnmpConstants.snmpTrapOID, mib.noticeOid(type)));
        Optional<AlertDetails> alert = AlertDetails.of(event);
        boolean isGeneral = type.objects().contains(ALERT_OBJECTS.get(0));
        Event shown = alert.isPresent() && isGeneral ? asAlert(event, alert.get()) : event;
        // Add the objects that the notification's definition lists. If the event raises or clears an alert, also add
        // the alert objects; SNMP permits additional objects.
        Stream.concat(type.objects().stream(), alert.stream().flatMap(any -> ALERT_OBJECTS.stream()))
                .distinct()
                .forEach(object -> value(object, shown, view)
                        .ifPresent(value -> pdu.add(new VariableBinding(instance(object, shown, view), value))));
        return pdu;
    }

    private Optional<Variable> value(String object, Event event, View view) {
        return switch (object) {
            case "awaNodeStatus" -> Optional.of(new Integer32(state(event, view)));
            case "awaNodeName", "awaPackageName", "awaServiceName" -> Optional.of(text(event.subject()));
            case "awaNodeReason" -> Optional.of(text(reason(event, view)));
            case "awaPackageState" ->
                stateIn(event, PackageState.values()).map(AwaMib::number).map(Integer32::new);
            case "awaJobName" -> detail("job", event);
            case "awaJobState" ->
                stateIn(event, JobState.values()).map(AwaMib::number).map(Integer32::new);
            case "awaPackageNode" -> Optional.of(text(event.details().getOrDefault("node", "")));
            case "awaCheckName" -> Optional.of(text(partOf(event, 0)));
            case "awaCheckNode" -> Optional.of(text(partOf(event, 1)));
            case "awaCheckState" -> detail("state", event);
            case "awaServiceCode" -> detail("code", event);
            case "awaServiceState" -> detail("state", event);
            case "awaServiceHost" -> detail("ip", event);
            case "awaClusterTerm" -> term(event, view);
            case "awaClusterLeader" ->
                Optional.of(text(event.details()
                        .getOrDefault("leader", view.status().leader().orElse(""))));
            case "awaClusterMaster" ->
                Optional.ofNullable(event.details().get("leader")).map(NotificationPayload::text);
            default -> object.startsWith("awaCluster") ? scalar(object, view) : column(object, event);
        };
    }

    /** Returns the check name (part 0) or the node (part 1) from the subject of a check event, {@code NAME/NODE}. */
    private static String partOf(Event event, int part) {
        int slash = event.subject().lastIndexOf('/');
        return part == 0
                ? event.subject().substring(0, Math.max(0, slash))
                : event.subject().substring(slash + 1);
    }

    private static Optional<Variable> detail(String detail, Event event) {
        return Optional.ofNullable(event.details().get(detail)).map(NotificationPayload::text);
    }

    /**
     * Returns the reason for the node's state, as given in the event. Returns an empty string if the node is online.
     * The event's reason then explains the outage that has just ended, not the current state.
     */
    private static String reason(Event event, View view) {
        boolean online = state(event, view) == AwaMib.number(NodeState.ONLINE);
        return online ? "" : event.details().getOrDefault("reason", "");
    }

    private Optional<Variable> term(Event event, View view) {
        Optional<String> said =
                Optional.ofNullable(event.details().get("term")).filter(term -> term.matches("\\d{1,18}"));
        return said.isPresent()
                ? said.map(term -> Syntax.COUNTER.wire().apply(Long.valueOf(term)))
                : scalar("awaClusterTerm", view);
    }

    private OID instance(String object, Event event, View view) {
        OID oid = mib.oid(object);
        if (object.startsWith("awaCluster")) {
            return oid.append(0);
        }
        return oid.append((int) index(object, event, view));
    }

    private static long index(String object, Event event, View view) {
        if (object.startsWith("awaNode")) {
            return index(event, view.status().nodes().stream().map(NodeStatus::name));
        }
        if (object.startsWith("awaJob")) {
            return index(event, view.status().jobs().stream().map(JobStatus::name));
        }
        if (object.startsWith("awaCheck")) {
            return index(
                    event, view.status().sections().of(Section.CHECKS).stream().map(CheckStatus::subject));
        }
        if (object.startsWith("awaService")) {
            return index(
                    event,
                    view.status().sections().of(Section.SERVICES).stream().map(ServiceStatus::name));
        }
        return object.startsWith("awaPackage")
                ? index(
                        event,
                        view.status().sections().of(Section.PACKAGES).stream().map(PackageStatus::name))
                : event.number();
    }

    private static long index(Event event, Stream<String> names) {
        String name = event.details().getOrDefault("job", event.subject());
        return NameIndexes.of(names.toList())
                .getOrDefault(name, NameIndexes.of(List.of(name)).getOrDefault(name, 1L));
    }

    private Optional<Variable> scalar(String object, View view) {
        return mib.cluster().stream()
                .filter(leaf -> leaf.name().equals(object))
                .findFirst()
                .flatMap(leaf -> leaf.read().apply(view));
    }

    private Optional<Variable> column(String object, Event event) {
        return AwaMib.events().column(object).read().apply(event);
    }

    private static int state(Event event, View view) {
        String word = event.details().getOrDefault("to", "").toUpperCase(Locale.ROOT);
        NodeState known = Arrays.stream(NodeState.values())
                .filter(state -> state.name().equals(word))
                .findFirst()
                .or(() -> view.status().nodes().stream()
                        .filter(node -> node.name().equals(event.subject()))
                        .findFirst()
                        .map(NodeStatus::state))
                .orElse(NodeState.UNKNOWN);
        return AwaMib.number(known);
    }

    /** Returns the package or job state in the event, or empty if only newer versions know that state. */
    private static <E extends Enum<E>> Optional<E> stateIn(Event event, E[] states) {
        return Arrays.stream(states)
                .filter(state -> Words.of(state).equals(event.details().get("state")))
                .findFirst();
    }

    /**
     * Returns a copy of the event with the alert's subject. If the event raises the alert, the copy also has the
     * alert's severity.
     *
     * <p>The event's own subject and severity can differ from the alert's. The event's subject may be the node that has
     * the problem. The event's severity is INFO if an earlier event has already announced the alert.
     */
    private static Event asAlert(Event event, AlertDetails alert) {
        return new Event(
                event.stream(),
                event.number(),
                event.time(),
                event.type(),
                alert.isRaised() ? alert.severity() : event.severity(),
                alert.subject(),
                event.message(),
                event.details());
    }

    private static OctetString text(String text) {
        return (OctetString) Syntax.TEXT.wire().apply(text);
    }
}
