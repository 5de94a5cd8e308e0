package io.arewealive.core.alerts;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.AlertWriter;
import io.arewealive.core.alerts.rules.EndReason;
import io.arewealive.core.alerts.rules.LocalAlertState;
import io.arewealive.core.alerts.rules.NodeReports;
import io.arewealive.core.alerts.rules.Position;
import io.arewealive.core.alerts.rules.Report;
import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Defines the record types that are stored under {@code awa/alerts/}. */
public final class AlertRecords {

    /**
     * The delivery position of each alert receiver, by receiver id. The node that made the delivery writes the record.
     */
    static final RecordType<Position> POSITIONS = positions("alerts/receivers/");

    /**
     * The delivery position of each event receiver, by receiver id. The node that made the delivery writes the record.
     */
    static final RecordType<Position> EVENT_POSITIONS = positions("alerts/events/");

    /** Each node's receivers and problem reports, by node id. Each node writes its own record. */
    static final RecordType<NodeReports> NODES = RecordType.in(
            "alerts/nodes/",
            (node, out) ->
                    out.put("receivers", node.receivers()).putObjects("reports", node.reports(), AlertRecords::write),
            in -> new NodeReports(
                    in.texts("receivers"),
                    in.objects("reports").stream().map(AlertRecords::report).toList()));

    /** The alerts in the alert log, by alert id. The {@link AlertWriter} node writes these records. */
    static final RecordType<Alert> ALERTS = RecordType.in("alerts/log/", AlertRecords::write, AlertRecords::alert);

    /**
     * The header of the alert log, which holds its counters but not its alerts. Every log change is conditional on this
     * record's revision, so two concurrent writers cannot both succeed.
     */
    static final RecordType<AlertLog> HEAD = RecordType.in(
            "alerts/head",
            (log, out) -> out.put("last", log.last()).put("dropped", log.dropped()),
            in -> new AlertLog(in.number("last"), in.number("dropped"), List.of()));

    /** The format of the {@link AlertFile}. This record is local to the node and is not replicated. */
    static final RecordType<LocalAlertState> LOCAL =
            RecordType.in("alerts/local", AlertRecords::writeLocal, AlertRecords::local);

    private AlertRecords() {}

    private static void writeLocal(LocalAlertState state, RecordBuilder out) {
        out.put("running", state.isRunning())
                .put("sentTo", state.sentTo())
                .put("awaitingSummary", state.awaitingSummary());
        state.sent()
                .ifPresent(alert ->
                        out.putObject("sent", fields -> write(alert.report(), fields.put("id", alert.id()))));
    }

    private static LocalAlertState local(RecordFields in) {
        return new LocalAlertState(
                in.flag("running"),
                in.findObject("sent").map(sent -> new Alert(sent.text("id"), 1, report(sent), Optional.empty())),
                in.texts("sentTo"),
                in.texts("awaitingSummary"));
    }

    private static RecordType<Position> positions(String directory) {
        return RecordType.in(
                directory,
                (position, out) -> out.put("epoch", position.epoch()).put("number", position.number()),
                in -> new Position(in.number("epoch"), in.number("number")));
    }

    /** Returns the stored alert log. */
    public static AlertLog log(RecordSnapshot records) {
        List<Alert> alerts = records.all(ALERTS).values().stream()
                .flatMap(stored -> stored.record().stream())
                .toList();
        AlertLog head = records.find(HEAD, "").orElseGet(() -> headOf(alerts));
        return new AlertLog(head.last(), head.dropped(), alerts);
    }

    /** Rebuilds the log header from the stored alerts, because an operator may have deleted the header record. */
    private static AlertLog headOf(List<Alert> alerts) {
        long last = alerts.stream().mapToLong(Alert::lastNumber).max().orElse(0);
        return new AlertLog(last, last, List.of());
    }

    static NodeReports ofNode(RecordSnapshot records, NodeId node) {
        return records.find(NODES, node.toString()).orElse(NodeReports.NONE);
    }

    /** Returns the writes that change the stored alert log into {@code next}. */
    static List<KvWrite> writes(RecordSnapshot records, AlertLog stored, AlertLog next) {
        List<KvWrite> writes = new ArrayList<>(List.of(HEAD.writeAt(records.revision(HEAD, ""), "", next)));
        Set<Alert> unchanged = new HashSet<>(stored.alerts());
        Set<String> kept = new HashSet<>();
        for (Alert alert : next.alerts()) {
            kept.add(alert.id());
            if (!unchanged.contains(alert)) {
                writes.add(new KvWrite.Set(ALERTS.key(alert.id()), ALERTS.write(alert), 0));
            }
        }
        stored.alerts().stream()
                .filter(each -> !kept.contains(each.id()))
                .forEach(each -> writes.add(new KvWrite.Unset(ALERTS.key(each.id()))));
        return writes;
    }

    private static void write(Alert alert, RecordBuilder out) {
        write(alert.report(), out.put("number", alert.number()));
        alert.end()
                .ifPresent(end -> out.putObject(
                        "end",
                        fields -> fields.put("number", end.number())
                                .put("time", end.time())
                                .put("reason", end.reason())));
    }

    private static Alert alert(RecordFields in) {
        return new Alert(
                in.name(),
                in.number("number"),
                report(in),
                in.findObject("end")
                        .map(end -> new Alert.End(
                                end.number("number"), end.time("time"), end.word("reason", EndReason.class))));
    }

    private static void write(Report report, RecordBuilder out) {
        Problem problem = report.problem();
        out.put("code", problem.code())
                .put("severity", problem.severity())
                .put("subject", problem.subject())
                .put("message", problem.message())
                .put("remedy", problem.remedy())
                .put("since", report.since())
                .putIfSet("node", report.node().orElse(""));
    }

    /**
     * Reads a report. An unrecognized problem code, which a node of a later version may have written, is mapped to
     * {@code UNKNOWN}.
     */
    private static Report report(RecordFields in) {
        String word = in.text("code");
        ProblemCode code = Stream.of(ProblemCode.values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElse(ProblemCode.UNKNOWN);
        return new Report(
                new Problem(
                        code,
                        in.word("severity", Severity.class),
                        in.text("subject"),
                        in.text("message"),
                        in.text("remedy")),
                in.time("since"),
                Optional.of(in.text("node", "")).filter(node -> !node.isEmpty()));
    }
}
