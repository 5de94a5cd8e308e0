package io.arewealive.core.node.api;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.status.NodeState;
import java.util.List;
import java.util.Optional;

/**
 * An operator's request to add a node to the voters or to remove it. Determines whether the request is fulfilled, and
 * if not, why.
 *
 * @param node the node to change
 * @param wanted whether the node should be a voter
 */
record VoterPreference(NodeId node, boolean wanted) {

    boolean isFulfilled(NodeSnapshot snapshot) {
        LogStatus log = snapshot.log().status();
        boolean votes = member(log).filter(LogMember::isVoter).isPresent();
        return !log.joint() && votes == wanted;
    }

    private Optional<LogMember> member(LogStatus log) {
        return log.members().stream().filter(member -> member.id().equals(node)).findFirst();
    }

    /** Returns why the request is not fulfilled yet, as observed by this node, and what to do. */
    String pendingReason(NodeSnapshot snapshot, Wording wording) {
        LogStatus log = snapshot.log().status();
        Optional<LogMember> member = member(log);
        if (member.isEmpty()) {
            return "it is no longer in the node table";
        }
        if (!log.quorum()) {
            return "there is no quorum: " + wording.name(Remedies.status()) + " shows which nodes are missing";
        }
        if (log.joint()) {
            return "another voter change is in progress";
        }
        return wanted ? additionReason(member.get(), snapshot, wording) : removalReason(member.get(), log, wording);
    }

    private static String additionReason(LogMember member, NodeSnapshot snapshot, Wording wording) {
        LogStatus log = snapshot.log().status();
        if (member.votes() != Votes.ADDED) {
            return "another operator has changed the node's voting preference in the meantime";
        }
        if (member.state() != NodeState.ONLINE) {
            return member.state().describe(member.name())
                    + "; it becomes a voter when it is online again and has caught up";
        }
        long behind = member.lag().orElse(Long.MAX_VALUE);
        if (behind > snapshot.log().promoteWithin()) {
            return member.name() + " has not caught up"
                    + (member.lag().isPresent() ? ": it is " + behind + " entries behind" : "")
                    + "; it becomes a voter when it has caught up";
        }
        List<LogMember> voters =
                log.members().stream().filter(LogMember::isVoter).toList();
        if (voters.size() >= snapshot.log().votersMax()
                && voters.stream().allMatch(voter -> voter.votes() == Votes.ADDED)) {
            return "all " + snapshot.log().votersMax()
                    + " voter slots (awa.voters.max) are taken by nodes that were also added by an operator; remove one of them ("
                    + wording.name(Remedies.removeVoter()) + "), or increase the number ("
                    + wording.name(Remedies.changeSetting("awa.voters.max", "5")) + ")";
        }
        if (voters.size() < snapshot.log().votersMax()) {
            return "the number of voters must be odd, and only " + (voters.size() + 1)
                    + " nodes could vote: another node that may vote and has caught up is needed";
        }
        return "the leader has not changed the voters yet";
    }

    private static String removalReason(LogMember member, LogStatus log, Wording wording) {
        if (member.votes() != Votes.REMOVED) {
            return "another operator has changed the node's voting preference in the meantime";
        }
        boolean hasReplacement = log.members().stream()
                .anyMatch(other -> !other.id().equals(member.id())
                        && other.votes().mayVote()
                        && !other.witness()
                        && other.state() == NodeState.ONLINE);
        return hasReplacement
                ? "the leader has not changed the voters yet"
                : "no other full node that may vote is online; start one, or allow one to vote ("
                        + wording.name(Remedies.addVoter()) + ")";
    }
}
