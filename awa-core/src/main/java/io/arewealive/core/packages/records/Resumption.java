package io.arewealive.core.packages.records;

import io.arewealive.core.records.RecordBuilder;
import io.arewealive.core.records.RecordType;
import io.arewealive.node.NodeId;

/**
 * Records that a server must restart a package when the server returns. The package is in maintenance, and the server
 * stopped it only because the server itself was shutting down.
 *
 * @param incarnation the incarnation of the node that wrote this record
 * @param desiredRevision the revision of the desired state at the stop; any later operator command cancels the
 *     resumption
 * @param isDue true if the server is back. This starts a probe round, because an operator may have started the package
 *     elsewhere
 */
public record Resumption(NodeId node, long incarnation, long desiredRevision, boolean isDue) {
    /** The record type; the record name is the package name. */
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
