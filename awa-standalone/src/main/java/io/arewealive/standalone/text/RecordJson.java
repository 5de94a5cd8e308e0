package io.arewealive.standalone.text;

import static io.arewealive.standalone.text.JsonText.array;
import static io.arewealive.standalone.text.JsonText.object;
import static io.arewealive.standalone.text.JsonText.objects;
import static io.arewealive.standalone.text.JsonText.time;

import io.arewealive.config.ConfigProblem;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;

/** Formats nodes, changes and configuration problems as JSON. */
public final class RecordJson {

    private RecordJson() {}

    /** Returns the node table at one version. */
    public static JsonObject nodes(long version, List<Node> nodes) {
        return Json.createObjectBuilder()
                .add("version", version)
                .add("nodes", objects(Node.COLUMNS, nodes))
                .build();
    }

    /** Returns a numbered change. */
    public static JsonObject change(NodeChange change) {
        return Json.createObjectBuilder()
                .add("version", change.version())
                .add("action", change.action().name())
                .add("nodeId", change.nodeId().toString())
                .add(
                        "data",
                        change.data()
                                .<JsonValue>map(node -> object(Node.COLUMNS, node))
                                .orElse(JsonValue.NULL))
                .add("commandId", change.commandId().toString())
                .add("time", time(change.time()))
                .add("author", change.author())
                .add("hash", change.hash().toString())
                .build();
    }

    /** Returns the changes, or the whole node table if the changes are no longer available. */
    public static JsonObject changes(ChangesSince since) {
        JsonObjectBuilder json = Json.createObjectBuilder().add("version", since.version());
        if (since instanceof ChangesSince.Changes changes) {
            json.add(
                    "changes",
                    array(changes.changes().stream().map(RecordJson::change).toList()));
        } else if (since instanceof ChangesSince.Snapshot snapshot) {
            json.add("floor", snapshot.floor())
                    .add("hash", snapshot.hash().toString())
                    .add("nodes", objects(Node.COLUMNS, snapshot.nodes()));
        }
        return json.build();
    }

    /** Returns a configuration problem. */
    public static JsonObject problem(ConfigProblem problem) {
        return Json.createObjectBuilder()
                .add("key", problem.key())
                .add("origin", problem.origin())
                .add("message", problem.message())
                .build();
    }

    /** Returns an object with a single list. */
    public static JsonObject list(String name, List<JsonObject> values) {
        return Json.createObjectBuilder().add(name, array(values)).build();
    }
}
