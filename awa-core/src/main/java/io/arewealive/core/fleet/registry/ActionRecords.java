package io.arewealive.core.fleet.registry;

import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionCondition;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionProgress;
import io.arewealive.core.fleet.action.ActionProgress.Assignment;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import java.time.Instant;
import java.util.Optional;

/** Defines the record types in which actions are stored. */
public final class ActionRecords {

    /** The record type for queued actions, keyed by action id. */
    public static final RecordType<Action> ACTIONS =
            RecordType.in("action/", ActionRecords::write, ActionRecords::read);

    /** The record type for the last assigned action id. There is a single record, with an empty name. */
    public static final RecordType<Long> LAST_ID =
            RecordType.in("actions", (id, fields) -> fields.put("last", id), fields -> fields.number("last"));

    private ActionRecords() {}

    /** Returns the name of the record of an action. */
    public static String name(long id) {
        return Long.toString(id);
    }

    /**
     * Returns the highest action id so far. The ids of the stored actions are considered too, so that a record with an
     * unexpectedly high id does not block new actions.
     */
    public static long lastId(RecordSnapshot records) {
        return records.all(ACTIONS).keySet().stream()
                .filter(name -> name.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .reduce(records.find(LAST_ID, "").orElse(0L), Math::max);
    }

    private static void write(Action action, RecordBuilder fields) {
        ActionOrder order = action.order();
        ActionProgress progress = action.progress();
        fields.putObject(
                        "do",
                        target -> target.put("level", order.level().word())
                                .put("action", order.type().word())
                                .put("group", order.name())
                                .put("instead", order.counterpart()))
                .put("retries", action.options().retries())
                .put("idempotent", action.options().idempotent())
                .putIfSet("repair", action.options().isRepair())
                .putIfSet("unchecked", action.options().skipsReplicationCheck())
                .put("author", action.author())
                .put("state", progress.state())
                .put("since", progress.since())
                .put("attempt", progress.attempt());
        action.when()
                .ifPresent(when -> fields.putObject(
                        "when",
                        condition -> condition
                                .put("type", when.level().word())
                                .put("ip", when.ip())
                                .put("state", when.state())
                                .put("name", when.name())));
        fields.put("after", action.after())
                .put("expires", action.options().expires().map(Instant::toString));
        progress.assignment()
                .ifPresent(turn ->
                        fields.put("node", turn.node()).put("name", turn.name()).put("start", turn.start()));
        fields.put("problem", progress.problem());
    }

    private static Action read(RecordFields fields) {
        RecordFields target = fields.object("do");
        long id = Long.parseLong(fields.name());
        if (!name(id).equals(fields.name())) {
            throw new IllegalArgumentException("its name must be " + id);
        }
        if (fields.findNumber("after").orElse(0) >= id) {
            throw new IllegalArgumentException("an action can wait only for an earlier one");
        }
        return new Action(
                id,
                new ActionOrder(
                        level(target.text("level")),
                        ActionType.find(target.text("action")).orElseThrow(),
                        target.text("group"),
                        target.findText("instead")),
                fields.findObject("when")
                        .map(when -> new ActionCondition(
                                level(when.text("type")), when.text("ip"), when.text("state"), when.findText("name"))),
                fields.findNumber("after"),
                new ActionOptions(
                        fields.findTime("expires"),
                        fields.integer("retries"),
                        fields.flag("idempotent"),
                        fields.flag("repair", false),
                        fields.flag("unchecked", false)),
                fields.text("author"),
                new ActionProgress(
                        fields.word("state", ActionState.class),
                        fields.time("since"),
                        fields.integer("attempt"),
                        fields.has("node")
                                ? Optional.of(new Assignment(
                                        fields.node("node"), fields.text("name"), fields.number("start")))
                                : Optional.empty(),
                        fields.findText("problem")));
    }

    private static Level level(String word) {
        return Level.find(word).orElseThrow();
    }
}
