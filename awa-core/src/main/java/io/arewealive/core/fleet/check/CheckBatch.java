package io.arewealive.core.fleet.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.check.CheckSeal;
import io.arewealive.core.fleet.service.ScheduledCheck;
import io.arewealive.core.records.RecordType;
import io.arewealive.internal.text.Printable;
import io.arewealive.kv.KvValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A request to run checks, in the form in which it is sent to nodes.
 *
 * @param id identifies the run, so that no node executes it twice; may be empty for a scheduled check
 * @param origin the name of the node that collects the results
 * @param author who requested the run
 * @param expires the run must not begin at or after this time
 * @param repairs whether repair actions may run
 * @param checks the definitions of all checks
 * @param signature the operator's signature of {@link io.arewealive.check.CheckSeal#text}
 * @param nodes the names of the nodes that run the checks; empty for all
 * @param forwardNodes the names of the nodes to which the receiver forwards the request
 */
record CheckBatch(
        String id,
        String origin,
        String author,
        Instant expires,
        boolean repairs,
        String checks,
        Optional<String> signature,
        List<String> nodes,
        List<String> forwardNodes) {

    /**
     * The record type for requests that are stored for unreachable nodes, keyed by run id. Requests that are sent
     * directly use the same format.
     */
    static final RecordType<CheckBatch> RECORDS = RecordType.in(
            "batch/",
            (batch, fields) -> fields.put("id", batch.id())
                    .put("origin", batch.origin())
                    .put("author", batch.author())
                    .put("expires", batch.expires())
                    .put("repairs", batch.repairs())
                    .put("checks", batch.checks())
                    .put("nodes", batch.nodes())
                    .put("rest", batch.forwardNodes())
                    .put("signature", batch.signature()),
            fields -> new CheckBatch(
                    fields.text("id"),
                    fields.text("origin"),
                    fields.text("author"),
                    fields.time("expires"),
                    fields.flag("repairs"),
                    fields.text("checks"),
                    fields.findText("signature"),
                    fields.texts("nodes"),
                    fields.texts("rest")));

    CheckBatch {
        if (!id.matches("[A-Za-z0-9-]{0," + CheckSeal.MAX_ID + "}")) {
            throw new IllegalArgumentException("invalid run id");
        }
        author = Printable.of(author);
        nodes = List.copyOf(nodes);
        forwardNodes = List.copyOf(forwardNodes);
    }

    CheckBatch withChecks(String other) {
        return new CheckBatch(id, origin, author, expires, repairs, other, signature, nodes, forwardNodes);
    }

    /** Returns a copy of this request that tells the receiver to forward it to the given nodes. */
    CheckBatch forwardedTo(List<String> others) {
        return new CheckBatch(id, origin, author, expires, repairs, checks, signature, nodes, others);
    }

    /** Returns true if this request belongs to a scheduled check, and therefore runs repeatedly. */
    boolean isScheduled() {
        return id.isEmpty() || id.startsWith(ScheduledCheck.SEAL_ID_PREFIX);
    }

    boolean isFor(String node) {
        return nodes.isEmpty() || nodes.contains(node);
    }

    /** Serializes this request as a message for other nodes. */
    byte[] write() {
        return RECORDS.write(this).text().getBytes(UTF_8);
    }

    /** Reads a message; empty if it is invalid or has a newer format. */
    static Optional<CheckBatch> read(byte[] message) {
        return RECORDS.find("", KvValue.of(new String(message, UTF_8)));
    }
}
