package io.arewealive.core.fleet.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.check.CheckResult;
import io.arewealive.check.CheckResult.CheckState;
import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordFormat;
import io.arewealive.kv.KvValue;
import java.util.List;
import java.util.Optional;

/**
 * A node's response to a check request: either the results, or only a confirmation that the node has started the run.
 *
 * @param id the run id
 * @param node the name of the responding node
 * @param begun false if the node is stopping or overloaded, in which case the request must be repeated
 * @param found the results; empty if they are not available yet
 */
record CheckResults(String id, String node, boolean begun, Optional<List<CheckResult>> found) {

    private static final RecordFormat<CheckResults> FORMAT =
            new RecordFormat<>(CheckResults::write, CheckResults::read);

    CheckResults(String id, String node, Optional<List<CheckResult>> found) {
        this(id, node, true, found);
    }

    static CheckResults notBegun(String id, String node) {
        return new CheckResults(id, node, false, Optional.empty());
    }

    byte[] write() {
        return FORMAT.write(this).text().getBytes(UTF_8);
    }

    static Optional<CheckResults> read(byte[] bytes) {
        return FORMAT.find(KvValue.of(new String(bytes, UTF_8)));
    }

    private static void write(CheckResults results, RecordBuilder fields) {
        fields.put("id", results.id()).put("node", results.node()).put("begun", results.begun());
        results.found()
                .ifPresent(all -> fields.putObjects(
                        "results",
                        all,
                        (result, nested) -> nested.put("check", result.check())
                                .put("state", result.state())
                                .put("output", result.output())
                                .put("reason", result.reason())
                                .put("action", result.action())
                                .put("exitCode", result.exitCode())));
    }

    private static CheckResults read(RecordFields fields) {
        String node = fields.text("node");
        return new CheckResults(
                fields.text("id"),
                node,
                fields.flag("begun"),
                fields.has("results")
                        ? Optional.of(fields.objects("results").stream()
                                .map(result -> new CheckResult(
                                        node,
                                        result.text("check"),
                                        result.word("state", CheckState.class),
                                        result.findText("reason"),
                                        result.findText("action"),
                                        result.findNumber("exitCode"),
                                        result.text("output")))
                                .toList())
                        : Optional.empty());
    }
}
