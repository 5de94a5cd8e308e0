package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Leader election on this node.
 *
 * <ol>
 *   <li>A voter starts a pre-vote when it has heard no leader for a random time between {@code electionMin} and {@code electionMax}, or a random
 *       {@code jitter} after its failure detector has lost the leader. If the leader's process has ended, the voter with the smallest id starts
 *       at once. It asks all voters whether they would vote for it, which changes no node's term (Raft thesis 9.6).
 *   <li>A voter agrees if it has lost the leader too and the candidate's log is at least as up to date as its own. If it loses the leader just
 *       after it has refused, it answers again.
 *   <li>A voter that agrees postpones its own pre-vote. If pre-votes cross, the node with the longer log or the smaller id continues. Otherwise
 *       both would vote for themselves, and the term would have no leader.
 *   <li>With a majority, the candidate enters the next term and requests votes. It counts its own vote once that is on disk; the others reply
 *       only when theirs is.
 *   <li>Rounds without a result follow at increasing intervals, up to the election timeout. Without a database in the quorum, late
 *       votes count until the candidate has entered another term.
 * </ol>
 *
 * <p>A node votes even if it does not know itself as a voter: the change that makes it one may not have reached it yet.
 */
final class Election {

    private static final int MAX_DOUBLINGS = 10;

    private final Replica replica;
    private final Set<NodeId> granted = new HashSet<>();

    /** The votes of this node's campaign in the current term, if only pre-votes have followed it; otherwise empty. */
    private final Set<NodeId> earlierVotes = new HashSet<>();

    /** The pre-votes of voters that this node has refused since it last heard its leader. */
    private final Map<NodeId, RaftMessage.PreVote> refused = new TreeMap<>();

    private long deadline;
    /** Whether the failure detector has set the deadline. Messages from the leader do not extend it then. */
    private boolean accelerated;
    /** Whether this node has agreed to a pre-vote since it last heard a leader. */
    private boolean hasRival;

    /** The number of rounds since a leader was last heard. */
    private int rounds;

    private long attempt;
    private long roundStart;
    /** Whether this node does not campaign for now. */
    private boolean suspended;

    private List<NodeId> reachable = List.of();
    private long firstRoundStart;

    /** Whether the current campaign also asks for the vote of the database. */
    private boolean asksDatabase;
    /** Until when the candidate that has the vote of this node is expected to win. */
    private long winnerDeadline;

    Election(Replica replica) {
        this.replica = replica;
        winnerDeadline = replica.now;
        deadline = firstDeadline(replica);
    }

    /** The only voter has no leader to wait for. */
    private static long firstDeadline(Replica replica) {
        boolean alone = replica.membership().equals(Membership.of(Set.of(replica.self)));
        return replica.now + (alone ? 0 : replica.timingNanos.election(replica.random));
    }

    long deadline() {
        return replica.mayLead() && !replica.isLeader() && !suspended ? deadline : TimingNanos.NEVER;
    }

    /** Sets whether this node refrains from campaigning for now. */
    void setSuspended(boolean suspend) {
        if (suspended != suspend) {
            suspended = suspend;
            accelerated = false;
            deadline = firstDeadline(replica);
        }
    }

    /** Returns whether several rounds have failed to find or elect a leader. */
    boolean isStuck() {
        return rounds > 2;
    }

    /** Returns whether this node has just voted for another one, which a later term would unseat. */
    boolean awaitsWinner() {
        return replica.now < winnerDeadline
                && replica.vote()
                        .filter(node -> !node.equals(replica.self) && !replica.suspects.contains(node))
                        .isPresent();
    }

    void reachable(List<NodeId> nodes) {
        reachable = nodes;
    }

    /** This node has become the leader. */
    void won() {
        rounds = 0;
    }

    /** Restarts the election timeout. */
    void restart() {
        accelerated = false;
        deadline = replica.now + replica.timingNanos.election(replica.random);
    }

    /** Handles contact from the leader of the current term. */
    void leaderContacted(NodeId leader) {
        replica.leaderContacted(leader);
        rounds = 0;
        hasRival = false;
        refused.clear();
        if (!accelerated) {
            restart();
        }
    }

    /** Handles a report of the failure detector that the leader was lost or found again. */
    void leaderSuspected(boolean lost) {
        if (lost && replica.role == RaftRole.FOLLOWER) {
            accelerated = true;
            deadline = Math.min(deadline, replica.now + replica.timingNanos.jitter(replica.random));
            var unanswered = new TreeMap<>(refused);
            refused.clear();
            unanswered.forEach(this::preVote);
        } else if (!lost && accelerated) {
            restart();
        }
    }

    /** Handles the end of the suspected leader's process. It will not be found again, so only rivals are a reason to wait. */
    void leaderEnded() {
        boolean isFirst = replica.membership()
                .allVoters()
                .allMatch(voter -> replica.suspects.contains(voter) || voter.compareTo(replica.self) >= 0);
        if (accelerated && isFirst && !hasRival) {
            startNextRound();
        }
    }

    void tick() {
        if (replica.now < deadline() || isRoundWon()) {
            return;
        }
        if (isWriting()) {
            roundStart = replica.now;
            deadline = replica.now + timeoutNanos();
        } else {
            startPreVote();
        }
    }

    /** Returns whether replies of this step have completed the round. They may have waited for a busy loop until its end. */
    private boolean isRoundWon() {
        return (replica.role == RaftRole.PRE_CANDIDATE || replica.role == RaftRole.CANDIDATE)
                && replica.deciders().hasQuorum(granted::contains);
    }

    /**
     * Returns whether this node has not counted its vote for itself yet. Vote requests are not sent before that, so another round would only waste a
     * term.
     */
    private boolean isWriting() {
        return replica.role == RaftRole.CANDIDATE && (!granted.contains(replica.self) || replica.database.isWriting());
    }

    /** Starts the next round as soon as possible. */
    void startNextRound() {
        deadline = replica.now;
    }

    /** Campaigns immediately because the leader transfers its leadership to this node. */
    void campaignForTransfer() {
        if (!suspended) {
            campaign(true);
        }
    }

    /** Continues the election after granted pre-votes, votes or completed writes. Returns whether it is won. */
    boolean advance() {
        if (replica.role == RaftRole.PRE_CANDIDATE && hasMajority()) {
            preVoteWon();
        }
        if (replica.role == RaftRole.CANDIDATE && replica.journal.isHardStateDurable()) {
            if (granted.add(replica.self)) {
                deadline += replica.now - roundStart; // the vote requests are sent only now
            }
            if (asksDatabase) {
                replica.database.requestVote(replica.term());
            }
            return hasMajority();
        }
        return false;
    }

    /** A node that needs the database asks it first. Had it entered a term and lost, that term would later unseat the winner. */
    private void preVoteWon() {
        if (replica.database.hasVotedAhead() || replica.deciders().hasQuorum(granted::contains)) {
            campaign(false);
        } else {
            replica.database.requestVote(replica.database.nextTerm());
        }
    }

    void preVote(NodeId from, RaftMessage.PreVote message) {
        boolean grant = message.term() >= replica.term()
                && !hasLeader()
                && replica.log.isCoveredBy(message.lastIndex(), message.lastTerm());
        replica.out.send(from, new RaftMessage.PreVoteReply(replica.term(), message.attempt(), grant));
        if (grant) {
            giveWay(from, message);
        } else if (replica.hasLiveLeader() && replica.membership().isVoter(from)) {
            refused.put(from, message);
        }
    }

    /** Leaves the next term to a rival. This affects one round only, because the rival may be unable to reach a majority. */
    private void giveWay(NodeId rival, RaftMessage.PreVote message) {
        hasRival = true;
        deadline = Math.max(deadline, replica.now + replica.timingNanos.jitterMax());
        boolean isSameLog =
                message.lastIndex() == replica.log.lastIndex() && message.lastTerm() == replica.log.lastTerm();
        if (replica.role == RaftRole.PRE_CANDIDATE && (!isSameLog || rival.compareTo(replica.self) < 0)) {
            granted.clear();
            attempt++; // the replies to the abandoned pre-vote do not count
        }
    }

    void preVoteReply(NodeId from, RaftMessage.PreVoteReply message) {
        if (replica.role == RaftRole.PRE_CANDIDATE && message.granted() && message.attempt() == attempt) {
            granted.add(from);
        }
    }

    /** Returns whether to ignore a vote request and its term: there is a live leader that did not ask for this election. */
    boolean ignores(RaftMessage.Vote message) {
        return message.term() > replica.term() && !message.transfer() && hasLeader();
    }

    void vote(NodeId from, RaftMessage.Vote message) {
        boolean grant = message.term() == replica.term()
                && replica.vote().map(from::equals).orElse(true)
                && replica.log.isCoveredBy(message.lastIndex(), message.lastTerm());
        if (grant && replica.vote().isEmpty()) {
            replica.voteFor(from);
            winnerDeadline = replica.now + replica.timingNanos.electionMin();
            replica.role = replica.passiveRole();
            restart();
        }
        replica.out.send(from, new RaftMessage.VoteReply(replica.term(), grant));
    }

    void voteReply(NodeId from, RaftMessage.VoteReply message) {
        if (replica.role == RaftRole.CANDIDATE && message.granted()) {
            granted.add(from);
        } else if (replica.role == RaftRole.PRE_CANDIDATE && message.granted() && !earlierVotes.isEmpty()) {
            earlierVotes.add(from);
            resumeCampaign();
        }
    }

    /** A pre-vote promises nothing, so a majority still wins the term. The database may have been asked for a later one. */
    private void resumeCampaign() {
        if (!replica.membership().usesDatabase() && replica.deciders().hasQuorum(earlierVotes::contains)) {
            replica.role = RaftRole.CANDIDATE;
            granted.clear();
            granted.addAll(earlierVotes);
        }
    }

    private boolean hasLeader() {
        return replica.isLeader() || replica.hasLiveLeader();
    }

    private boolean hasMajority() {
        return Majority.of(
                replica.deciders(),
                voter -> voter.equals(Membership.DATABASE) ? hasDatabase() : granted.contains(voter));
    }

    private boolean hasDatabase() {
        return replica.role == RaftRole.CANDIDATE
                ? replica.database.hasVoted()
                : replica.database.hasVotedAhead() || wouldDatabaseVote();
    }

    /** Half of the voters need not wait until the database shows that their leader is gone. */
    private boolean wouldDatabaseVote() {
        Set<NodeId> voters = replica.membership().voters();
        boolean isAgreed = 2 * voters.stream().filter(granted::contains).count() >= voters.size();
        return granted.contains(replica.self)
                && (replica.database.isVacant() || (isAgreed && replica.database.maySucceed()))
                && replica.membership().allVoters().filter(this::mayKnowMore).allMatch(granted::contains);
    }

    /** The database may have lost commits unnoticed. A voter with a longer log therefore goes first, unless it fails to become the leader. */
    private boolean mayKnowMore(NodeId voter) {
        boolean mayAnswer =
                !replica.suspects.contains(voter) && (reachable.contains(voter) || replica.database.isBehind());
        return replica.database.hasForgotten()
                || (mayAnswer && replica.now - firstRoundStart < replica.timingNanos.electionMax());
    }

    private void startPreVote() {
        if (replica.role != RaftRole.PRE_CANDIDATE) {
            earlierVotes.clear();
        }
        if (replica.role == RaftRole.CANDIDATE) {
            earlierVotes.addAll(granted);
        }
        startRound(RaftRole.PRE_CANDIDATE);
        replica.leader = Optional.empty();
        attempt++;
        granted.add(replica.self);
        sendToOthers(new RaftMessage.PreVote(replica.term(), attempt, replica.log.lastIndex(), replica.log.lastTerm()));
    }

    private void campaign(boolean transfer) {
        asksDatabase = replica.membership().usesDatabase() && (transfer || wouldDatabaseVote());
        startRound(RaftRole.CANDIDATE);
        replica.campaign();
        sendToOthers(new RaftMessage.Vote(replica.term(), replica.log.lastIndex(), replica.log.lastTerm(), transfer));
    }

    private void startRound(RaftRole role) {
        replica.role = role;
        granted.clear();
        accelerated = false;
        firstRoundStart = rounds == 0 ? replica.now : firstRoundStart;
        rounds++;
        roundStart = replica.now;
        deadline = replica.now + timeoutNanos();
    }

    /** Returns the timeout of this round. */
    private long timeoutNanos() {
        long backoff = replica.timingNanos.jitter(replica.random) << Math.min(rounds, MAX_DOUBLINGS);
        return Math.min(backoff, replica.timingNanos.election(replica.random));
    }

    private void sendToOthers(RaftMessage message) {
        replica.membership()
                .allVoters()
                .filter(node -> !node.equals(replica.self))
                .forEach(node -> replica.out.send(node, message));
    }
}
