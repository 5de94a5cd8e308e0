package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs leader elections on this node.
 *
 * <ol>
 *   <li>A voter starts a pre-vote when it has not heard from a leader for a random time between {@code electionMin} and
 *       {@code electionMax}, or a random {@code jitter} after its failure detector has lost the leader. If the leader's
 *       process has exited, the voter with the smallest id starts immediately. The candidate asks all voters whether
 *       they would vote for it, which changes no node's term (Raft thesis 9.6).
 *   <li>A voter grants the pre-vote if it has lost the leader too and the candidate's log is at least as up to date as
 *       its own. If the voter loses the leader just after refusing, it replies again.
 *   <li>A voter that grants a pre-vote postpones its own. If two pre-votes overlap, the node with the longer log or the
 *       smaller id continues. Otherwise both nodes would vote for themselves, and the term would have no leader.
 *   <li>With a majority of pre-votes, the candidate enters the next term and requests votes. It counts its own vote
 *       once that vote is on disk, and the other voters reply only when their votes are on disk.
 *   <li>Failed rounds are retried at increasing intervals, up to the election timeout. Without a database in the
 *       quorum, late votes count until the candidate has entered another term.
 * </ol>
 *
 * <p>If the database is in the quorum, every election needs its vote. A leader without the database could commit
 * nothing.
 *
 * <p>A node votes even if it does not know that it is a voter, because the membership change that made it a voter may
 * not have reached it yet.
 */
final class Election {

    private static final int MAX_DOUBLINGS = 10;

    private final Replica replica;
    private final Set<NodeId> granted = new HashSet<>();

    /**
     * The votes that this node collected as a candidate in the current term before it went back to pre-voting. Late
     * votes are added, and can still win the term. Empty if there was no such campaign.
     */
    private final Set<NodeId> earlierVotes = new HashSet<>();

    /** The pre-vote requests from voters that this node has refused since it last heard from its leader. */
    private final Map<NodeId, RaftMessage.PreVote> refused = new TreeMap<>();

    private long deadline;
    /**
     * Whether the failure detector has made the election deadline earlier. If so, messages from the leader do not
     * extend the deadline.
     */
    private boolean accelerated;
    /** Whether this node has granted another node's pre-vote since it last heard from a leader. */
    private boolean hasRival;

    /** The number of election rounds since this node last heard from a leader. */
    private int rounds;

    private long attempt;
    private long roundStart;
    /** Whether campaigning is suspended because this node is temporarily ineligible to lead. */
    private boolean suspended;

    private List<NodeId> reachable = List.of();
    private long firstRoundStart;

    /** Whether the current campaign also asks for the vote of the database. */
    private boolean asksDatabase;
    /** The time by which the candidate that this node voted for is expected to have won. */
    private long winnerDeadline;

    Election(Replica replica) {
        this.replica = replica;
        winnerDeadline = replica.now;
        deadline = firstDeadline(replica);
    }

    /**
     * Returns the first election deadline. A sole voter campaigns immediately, because it has no leader to wait for.
     */
    private static long firstDeadline(Replica replica) {
        boolean alone = replica.membership().equals(Membership.of(Set.of(replica.self)));
        return replica.now + (alone ? 0 : replica.timingNanos.election(replica.random));
    }

    long deadline() {
        return replica.mayLead() && !replica.isLeader() && !suspended ? deadline : TimingNanos.NEVER;
    }

    /** Suspends or resumes campaigning. */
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

    /**
     * Returns true if this node has just voted for another node that is not suspected. Entering a later term now would
     * depose that node.
     */
    boolean awaitsWinner() {
        return replica.now < winnerDeadline
                && replica.vote()
                        .filter(node -> !node.equals(replica.self) && !replica.suspects.contains(node))
                        .isPresent();
    }

    void reachable(List<NodeId> nodes) {
        reachable = nodes;
    }

    /** Records that this node has become the leader. */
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

    /** Handles a report from the failure detector that it has lost the leader or found it again. */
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

    /**
     * Handles the exit of the suspected leader's process. That leader cannot return, so the first remaining voter in id
     * order starts an election immediately, unless it knows of a rival candidate.
     */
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
        if (isWriting() || awaitsDatabaseVote()) {
            roundStart = replica.now;
            deadline = replica.now + timeoutNanos();
        } else {
            startPreVote();
        }
    }

    /**
     * Returns true if the replies received so far are enough to win the current round. Such a round must not time out
     * even if its deadline has passed, because a busy event loop may process the replies late.
     */
    private boolean isRoundWon() {
        return replica.role == RaftRole.CANDIDATE
                ? granted.contains(replica.self) && hasMajority()
                : replica.role == RaftRole.PRE_CANDIDATE
                        && replica.deciders().hasQuorum(granted::contains)
                        && hasMajority();
    }

    /**
     * Returns true if this candidate is still writing its own vote to disk, or is writing to the database. Vote
     * requests are not sent until its own vote is on disk, so starting another round would only waste a term.
     */
    private boolean isWriting() {
        return replica.role == RaftRole.CANDIDATE && (!granted.contains(replica.self) || replica.database.isWriting());
    }

    /**
     * Returns true if this candidate can still get the database's vote, and has not yet waited an election timeout.
     *
     * <p>After a leadership transfer, the first write usually conflicts, because the old leader has written since this
     * node last read the head. Reading the head again can take longer than a round. Another round would start with a
     * pre-vote, and would then have to wait for the slowest voter.
     */
    private boolean awaitsDatabaseVote() {
        return replica.role == RaftRole.CANDIDATE
                && asksDatabase
                && replica.database.mayStillVote(replica.term())
                && replica.now - firstRoundStart < replica.timingNanos.electionMin();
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

    /**
     * Requests the database's vote although the leader is running, because that leader cannot write to the database.
     * Only the voter that gets the vote campaigns, so several voters can try this without deposing each other.
     */
    void replaceLeader() {
        if (mayReplaceLeader() && !replica.database.isBehind()) {
            replica.database.requestVote(replica.database.nextTerm());
        }
    }

    private boolean mayReplaceLeader() {
        return replica.role == RaftRole.FOLLOWER && replica.hasLiveLeader() && !suspended;
    }

    /** Continues the election after granted pre-votes, votes or completed writes. Returns true if this node has won. */
    boolean advance() {
        if (replica.database.hasVotedAhead() && mayReplaceLeader()) {
            campaign(true);
        }
        if (replica.role == RaftRole.PRE_CANDIDATE && hasMajority()) {
            preVoteWon();
        }
        if (replica.role == RaftRole.CANDIDATE && replica.journal.isHardStateDurable()) {
            if (granted.add(replica.self)) {
                // Extend the deadline, because the vote requests are sent only now.
                deadline += replica.now - roundStart;
            }
            if (asksDatabase) {
                replica.database.requestVote(replica.term());
            }
            return hasMajority();
        }
        return false;
    }

    /**
     * Starts the campaign after a successful pre-vote. A node that needs the database's vote requests it before
     * entering the new term. If the node entered the term first and then lost, its term would later depose the winner.
     */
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

    /**
     * Lets a rival candidate go first by postponing or abandoning this node's own pre-vote. This node yields for only
     * one round, because the rival may be unable to reach a majority.
     */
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

    /**
     * Returns true if a vote request and its term must be ignored, because there is a live leader that did not ask for
     * this election.
     */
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

    /**
     * Becomes a candidate again if late votes complete a quorum for the current term. This node has gone back to
     * pre-voting since that campaign. Resuming the campaign is safe, because a pre-vote promises nothing.
     *
     * <p>The campaign is not resumed if the database is in the quorum, because the database may have been asked to vote
     * in a later term.
     */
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
        return (!replica.membership().usesDatabase() || hasDatabase())
                && replica.deciders().hasQuorum(voter -> voter.equals(Membership.DATABASE) || granted.contains(voter));
    }

    private boolean hasDatabase() {
        return replica.role == RaftRole.CANDIDATE
                ? replica.database.hasVoted()
                : replica.database.hasVotedAhead() || wouldDatabaseVote();
    }

    /**
     * Returns true if this node can expect the database's vote. Normally the database must first show that the leader
     * is gone. This node need not wait for that if at least half of the voters support it.
     */
    private boolean wouldDatabaseVote() {
        Set<NodeId> voters = replica.membership().voters();
        boolean isAgreed = 2 * voters.stream().filter(granted::contains).count() >= voters.size();
        return granted.contains(replica.self)
                && (replica.database.isVacant() || (isAgreed && replica.database.maySucceed()))
                && replica.membership().allVoters().filter(this::mayKnowMore).allMatch(granted::contains);
    }

    /**
     * Returns true if this node must get the given voter's support before it uses the database's vote.
     *
     * <p>The database may have lost committed entries without anyone noticing, and the voter may still have them. If
     * the voter has a longer log, it withholds its support, and so gets the chance to become the leader first.
     *
     * <p>This node normally waits for the voter for at most an election timeout. If the database is known to have lost
     * data, this node waits indefinitely.
     */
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

    /** Returns the timeout of the current round, which grows exponentially up to the election timeout. */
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
