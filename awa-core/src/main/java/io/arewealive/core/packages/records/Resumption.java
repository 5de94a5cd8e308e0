package io.arewealive.core.packages.records;

import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordType;
import io.arewealive.node.NodeId;

/**
 * Records that a server has stopped a package in maintenance only because it was closing, so that it starts it again.
 *
 * @param incarnation the start of the node that wrote this record
 * @param desiredRevision the revision of the desired state at the stop; any later command of an operator cancels the resumption
 * @param isDue whether the server is back. That begins a round of probes, because an operator may have started the package elsewhere
 */
public record Resumption(NodeId node, long incarnation, long desiredRevision, boolean isDue) {
    /** The records, by the name of the package. */
    public static final RecordType<Resumption> RECORDS = RecordType.in(
                    PackageRecords.DIRECTORY,
                    (Resumption each, RecordBuilder fields) -> fields.put("node", each.node())
                            .put("incarnation", each.incarnation())
                            .put("desiredRevision", each.desiredRevision())
                            .put("due", each.isDue()),
                    fields -> new Resumption(
                            fields.node("node"),
                            fields.number("incarnation"),
                            fields.number("desiredRevision"),
                            fields.flag("due", false)))
            .named("resumption");
}
