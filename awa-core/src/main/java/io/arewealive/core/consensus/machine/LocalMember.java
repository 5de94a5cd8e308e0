package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.node.NodeId;
import java.util.Optional;

/** The condition of this node as a member: it joins, catches up, and leaves or is excluded. Its disk and its tie-breaker may fail meanwhile. */
final class LocalMember {
    private boolean inCluster;
    private boolean isCaughtUp;
    private boolean isLeaving;
    private boolean isExcluded;
    private Optional<String> refusal = Optional.empty();
    private DiskState disk = DiskState.WORKS;
    private TieBreakerPlace tieBreaker = TieBreakerPlace.NONE;
    private Optional<LeaderContact> leaderContact = Optional.empty();

    /** The last leader whose log this node has followed, and when that leader was last heard, by the wall clock. */
    record LeaderContact(NodeId leader, long wallMillis) {}

    void refused(String reason) {
        refusal = Optional.of(reason);
    }

    void admitted() {
        assert !inCluster : "a member is admitted again";
        refusal = Optional.empty();
    }

    void enteredCluster() {
        inCluster = true;
    }

    void caughtUp() {
        assert inCluster : "caught up without a cluster";
        isCaughtUp = true;
    }

    void followed(Optional<LeaderContact> contact) {
        assert isCaughtUp : "follows a leader without having caught up";
        leaderContact = contact;
    }

    void epochBegun() {
        isCaughtUp = false;
    }

    void beginLeaving() {
        isLeaving = true;
    }

    void exclude() {
        isExcluded = true;
        isLeaving = true;
    }

    void diskStalled() {
        disk = DiskState.WAITS;
    }

    void diskFailed() {
        disk = DiskState.FAILED;
    }

    void diskRecovered() {
        disk = DiskState.WORKS;
    }

    void tieBreakerChanged(TieBreakerPlace place) {
        assert place.isGiven() : "the tie-breaker is removed";
        tieBreaker = place;
    }

    boolean inCluster() {
        return inCluster;
    }

    /** Returns whether this node has been up to date at any time since its start, in this epoch. */
    boolean isCaughtUp() {
        return isCaughtUp;
    }

    boolean isLeaving() {
        return isLeaving;
    }

    boolean isExcluded() {
        return isExcluded;
    }

    /** Returns why the cluster does not admit this node. */
    Optional<String> refusal() {
        return refusal;
    }

    DiskState disk() {
        return disk;
    }

    TieBreakerPlace tieBreaker() {
        return tieBreaker;
    }

    Optional<LeaderContact> leaderContact() {
        return leaderContact;
    }
}
