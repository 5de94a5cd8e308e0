package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.ChangeHash;
import io.arewealive.status.Role;
import org.jspecify.annotations.Nullable;

/**
 * The status that a node reports about itself in every heartbeat and reply.
 *
 * @param version version of its node table
 * @param hash hash of its change list at that version
 * @param applied the last log index that it has applied
 * @param last the last index of its log
 * @param term the term that it knows
 * @param role its role in the replicated log
 * @param synced whether it follows a live leader and is up to date
 * @param disk whether it can write its log
 * @param uptimeMillis how long its process has been running
 * @param pausedMillis the longest delay of its loop within the last minute
 * @param software its version of AWA
 * @param protocol the highest version of the {@link io.arewealive.core.base.wire.Protocol} that it supports
 * @param wallMillis its clock when it reported this
 * @param maxStoreBytes maximum size in bytes of a key-value store that its heap can hold; {@link Long#MAX_VALUE} if
 *     unknown
 * @param tieBreaker the tie-breaker that it is configured with; {@link TieBreakerPlace#NONE} if unknown
 * @param platform the platform it runs on
 * @param writeProgress whether the cluster completes writes, as far as it knows
 * @param isRegistered whether this process has written its row to a discovery table
 * @param quorumNeed what it needs from the quorum if it has no database
 * @param descriptionChanges the number of its latest {@link DescriptionMessage.Update}; 0 if it has sent none
 */
public record NodeFacts(
        long version,
        ChangeHash hash,
        long applied,
        long last,
        long term,
        Role role,
        boolean synced,
        DiskState disk,
        long uptimeMillis,
        long pausedMillis,
        String software,
        int protocol,
        long wallMillis,
        long maxStoreBytes,
        TieBreakerPlace tieBreaker,
        Platform platform,
        WriteProgress writeProgress,
        boolean isRegistered,
        QuorumNeed quorumNeed,
        long descriptionChanges) {

    private static final int MAX_SOFTWARE = 64;

    /**
     * Returns true if anything other than the clock, the uptime and the log position has changed since the same node's
     * earlier report.
     */
    public boolean differsFrom(@Nullable NodeFacts previous) {
        return previous == null
                || !new NodeFacts(
                                version,
                                hash,
                                previous.applied,
                                previous.last,
                                term,
                                role,
                                synced,
                                disk,
                                previous.uptimeMillis,
                                pausedMillis,
                                software,
                                protocol,
                                previous.wallMillis,
                                maxStoreBytes,
                                tieBreaker,
                                platform,
                                writeProgress,
                                isRegistered,
                                quorumNeed,
                                descriptionChanges)
                        .equals(previous);
    }

    void write(WireWriter out) {
        out.i64(version)
                .i64(hash.high())
                .i64(hash.low())
                .i64(applied)
                .i64(last)
                .i64(term)
                .u8(code(role))
                .bool(synced)
                .u8(disk.code())
                .i64(uptimeMillis)
                .i64(pausedMillis)
                .text(software)
                .i32(protocol)
                .i64(wallMillis)
                .i64(maxStoreBytes)
                .i64(tieBreaker.mark());
        platform.write(out);
        out.u8(writeProgress.code()).bool(isRegistered).u8(quorumNeed.code()).i64(descriptionChanges);
    }

    /** Reads the facts up to the end of the message. Trailing data was added by a newer version and is ignored. */
    static NodeFacts read(WireReader in) {
        var facts = new NodeFacts(
                in.i64(),
                new ChangeHash(in.i64(), in.i64()),
                in.i64(),
                in.i64(),
                in.i64(),
                role(in.u8()),
                in.bool(),
                DiskState.of(in.u8()),
                in.i64(),
                in.i64(),
                in.text(MAX_SOFTWARE),
                in.i32(),
                in.i64(),
                in.remaining() > 0 ? in.i64() : Long.MAX_VALUE,
                in.remaining() > 0 ? new TieBreakerPlace(in.i64()) : TieBreakerPlace.NONE,
                Platform.read(in),
                in.remaining() > 0 ? WriteProgress.of(in.u8()) : WriteProgress.NORMAL,
                in.remaining() > 0 && in.bool(),
                in.remaining() > 0 ? QuorumNeed.of(in.u8()) : QuorumNeed.OWN_WORK,
                in.remaining() > 0 ? in.i64() : 0);
        in.skipRest();
        return facts;
    }

    private static int code(Role role) {
        return switch (role) {
            case NONE -> 1;
            case OBSERVER -> 2;
            case VOTER -> 3;
            case LEADER -> 4;
            case WITNESS -> 5;
        };
    }

    private static Role role(int code) {
        return switch (code) {
            case 2 -> Role.OBSERVER;
            case 3 -> Role.VOTER;
            case 4 -> Role.LEADER;
            case 5 -> Role.WITNESS;
            default -> Role.NONE;
        };
    }
}
