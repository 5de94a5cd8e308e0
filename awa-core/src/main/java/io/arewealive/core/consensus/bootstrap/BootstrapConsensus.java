package io.arewealive.core.consensus.bootstrap;

import io.arewealive.core.consensus.step.BootstrapMessage;
import io.arewealive.core.consensus.step.BootstrapMessage.Agreed;
import io.arewealive.core.consensus.step.BootstrapMessage.Chosen;
import io.arewealive.core.consensus.step.BootstrapMessage.Content;
import io.arewealive.core.consensus.step.BootstrapMessage.Prepare;
import io.arewealive.core.consensus.step.BootstrapMessage.Promise;
import io.arewealive.core.consensus.step.BootstrapMessage.Propose;
import io.arewealive.core.consensus.step.BootstrapMessage.Ready;
import io.arewealive.core.consensus.step.BootstrapMessage.Rejected;
import io.arewealive.core.consensus.step.BootstrapPromise.Ballot;
import io.arewealive.core.consensus.step.BootstrapPromise.Choice;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Lets the configured nodes agree on which of them bootstraps their cluster. It never chooses two nodes, even if
 * messages are lost, duplicated or delayed, nodes crash or the network is partitioned. The protocol is single-decree
 * Paxos ("Paxos Made Simple"); the chosen value is the bootstrap node and the cluster id.
 *
 * <ol>
 *   <li>A node that finds its own address in the list repeatedly announces itself to all reachable nodes.
 *   <li>When more than half of the listed nodes are present and no member of a cluster has been seen, the first present
 *       node in the list asks for promises. If that attempt fails, another node tries.
 *   <li>With promises from more than half of the list, the node proposes the most recent choice that any of these nodes
 *       has accepted. It proposes itself only if there is no such choice.
 *   <li>A choice accepted by more than half of the list is final. The chosen node bootstraps the cluster on its disk
 *       before any node can join, and all other nodes then join.
 * </ol>
 *
 * <p>Promises, acceptances and ballot numbers are on disk before they are sent, so none is ever used twice. Votes
 * belong to positions in the list, not to nodes: a position that two nodes claim counts for neither. If the chosen node
 * is permanently lost before others have joined, no other node may replace it; {@link #waitsFor} then returns it.
 *
 * <p>Paxos cannot protect a cluster that was formed from a shorter list, because the added nodes may be a majority by
 * themselves. A node therefore neither proposes nor votes while it waits for an address at which such a cluster may be
 * running; see {@link AddressWait}.
 *
 * <p>If an expected number of nodes is configured for a DNS name, each node has its own vote. The quorum is then the
 * expected number, or more than half of the name's hosts if that is greater. Any two quorums overlap, unless twice the
 * expected number of nodes are running and the name resolves to only some of them.
 *
 * <p>Called from the node's loop only.
 */
public final class BootstrapConsensus {

    private static final long ANNOUNCE_INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final long PRESENCE_TIMEOUT_NANOS = Duration.ofMillis(1_500).toNanos();
    private static final long ATTEMPT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long TIMEOUT_NANOS = Duration.ofMillis(1_500).toNanos();

    private static final long CLUSTER_GONE_NANOS = Duration.ofSeconds(15).toNanos();

    private final NodeId self;
    private final BootstrapMembers members;
    private final RandomGenerator random;
    private final Acceptor acceptor;
    private final AddressWait addressWait;
    private final Map<NodeId, Announcement> announcements = new TreeMap<>();
    private final Deque<DelayedReply> delayedReplies = new ArrayDeque<>();
    private final Map<String, Integer> resolvedHosts = new TreeMap<>();
    private List<Effect> effects = new ArrayList<>();
    private Set<NodeId> view = Set.of();
    private Optional<Integer> place = Optional.empty();
    private Optional<BootstrapBallot> attempt = Optional.empty();
    private Optional<Choice> chosen = Optional.empty();
    private long highestRound;
    private long lastWrite;
    private long durableWrite;
    private long now;
    private long nextAnnounceNanos;
    private long nextAttemptNanos;
    private long clusterSeenNanos;
    private boolean clusterSeen;
    private boolean hadMajority;

    /** The last announcement of a node without a cluster. */
    private record Announcement(String voter, long atNanos) {}

    /** A reply that waits until a write is on disk. */
    private record DelayedReply(long write, NodeId to, Content word) {}

    public BootstrapConsensus(NodeId self, BootstrapMembers members, RandomGenerator random, long nowNanos) {
        this.self = self;
        this.members = members;
        this.random = random;
        this.acceptor = new Acceptor(members.promise());
        this.addressWait = new AddressWait(members.places(), nowNanos);
        this.highestRound = members.promise().promised().round();
        this.now = nowNanos;
        this.nextAnnounceNanos = nowNanos;
        this.nextAttemptNanos = nowNanos;
    }

    /** Sets the addresses in the list that were found to belong to this node. */
    public void setOwnAddresses(Set<String> addresses) {
        place = members.placeOf(addresses);
        nextAnnounceNanos = now;
        updateMajority();
    }

    /**
     * Sets the number of hosts to which an address in the list resolves. If an expected number of nodes is configured,
     * this node takes part in the bootstrap only after it knows the number of hosts.
     */
    public void nameResolved(String address, int hosts) {
        if (members.expected().isPresent() && members.places().contains(address.toLowerCase(Locale.ROOT))) {
            resolvedHosts.put(address, hosts);
            setOwnAddresses(Set.of());
        }
    }

    /** Sets the addresses of an entry in the list at which a member of an existing cluster may be running. */
    public void setUnansweredAddresses(String entry, Set<String> addresses, long nowNanos) {
        addressWait.setUnanswered(entry.toLowerCase(Locale.ROOT), addresses, nowNanos);
    }

    private int quorum() {
        return members.quorum(
                resolvedHosts.values().stream().mapToInt(Integer::intValue).sum());
    }

    /**
     * Records that this node has heard from a member of an existing cluster. With a fixed list of nodes, this node then
     * stops bootstrapping and only tries to join; only a restart resets that. With an expected number of nodes, this
     * node may bootstrap again after the cluster has been silent for a while, because all of the cluster's instances
     * may have been replaced.
     */
    public void clusterSeen() {
        clusterSeen = true;
        clusterSeenNanos = now;
        addressWait.restart(now);
    }

    /** Returns whether this node was chosen to bootstrap the cluster. */
    public boolean isBootstrapNode() {
        return chosen.filter(choice -> choice.bootstrapNode().equals(self)).isPresent();
    }

    /** Returns the node that was chosen to bootstrap the cluster, if it is another node and is unreachable. */
    public Optional<NodeId> waitsFor() {
        return chosen.map(Choice::bootstrapNode).filter(node -> !node.equals(self) && !view.contains(node));
    }

    /** Returns true if enough nodes are up, and only addresses that do not answer delay the bootstrap. */
    public boolean waitsForAddresses() {
        return hasUndecidedQuorum() && !awaitedAddresses().isEmpty();
    }

    /**
     * Returns true if the bootstrap list contains an address of this node, or if an expected number of nodes is
     * configured.
     */
    public boolean isListed() {
        return place.isPresent() || members.expected().isPresent();
    }

    /** Describes for operators what the bootstrap is waiting for. */
    public String progress() {
        if (clusterSeen) {
            return "an existing cluster was found, and this node is waiting to join it";
        }
        if (!isListed()) {
            return "none of the addresses in awa.join (" + String.join(", ", members.places())
                    + ") belongs to this node, so it waits for a cluster to join";
        }
        if (waitsFor().isPresent()) {
            return "the node with the id " + waitsFor().get()
                    + " was chosen to bootstrap the cluster, and cannot be reached";
        }
        if (waitsForAddresses()) {
            return "enough nodes are up to form a new cluster, but a cluster may already exist; waiting up to "
                    + AddressWait.LIMIT.toSeconds() + "s for an answer from " + String.join(", ", awaitedAddresses());
        }
        int there = presentVoters().size();
        if (members.expected().isPresent() && there < quorum()) {
            return Math.max(1, there) + " of the " + quorum()
                    + " instances required to form the cluster are up (awa.expected-instances)";
        }
        return there < quorum()
                ? there + " of the " + members.places().size() + " nodes in awa.join are up, " + quorum()
                        + " required to form the cluster; missing: " + String.join(", ", missing())
                : "the nodes in awa.join are choosing which node bootstraps the cluster";
    }

    /** Performs the work that is due and returns the resulting effects. */
    public List<Effect> tick(long nowNanos, Set<NodeId> reachable) {
        now = nowNanos;
        view = reachable;
        clusterSeen &= members.expected().isEmpty() || now - clusterSeenNanos < CLUSTER_GONE_NANOS;
        announcements.values().removeIf(sign -> now - sign.atNanos() > PRESENCE_TIMEOUT_NANOS);
        if (takesPart() && nextAnnounceNanos - now <= 0) {
            nextAnnounceNanos = now + ANNOUNCE_INTERVAL_NANOS;
            sendToOthers(new Ready());
            chosen.filter(choice -> !choice.bootstrapNode().equals(self))
                    .ifPresent(choice -> send(choice.bootstrapNode(), new Chosen(choice)));
        }
        if (!hadMajority) {
            updateMajority(); // the wait for an address can expire without any input
        }
        if (mayAttempt() && nextAttemptNanos - now <= 0) {
            begin();
        }
        return takeEffects();
    }

    public long deadlineNanos() {
        if (!takesPart()) {
            return Long.MAX_VALUE;
        }
        return mayAttempt() ? Math.min(nextAnnounceNanos, nextAttemptNanos) : nextAnnounceNanos;
    }

    /** Handles a message from a node without a cluster and returns the resulting effects. */
    public List<Effect> received(NodeId from, BootstrapMessage message, long nowNanos) {
        now = nowNanos;
        if (takesPart() && message.list().equals(members.list()) && isPlace(message.place())) {
            announcements.put(from, new Announcement(members.voterOf(from, message.place()), now));
            updateMajority();
            receive(from, message.place(), message.content());
        }
        return takeEffects();
    }

    /**
     * Handles the confirmation that all writes of the promise, up to the given write number, are on disk. Returns the
     * resulting effects.
     */
    public List<Effect> promiseStored(long write) {
        durableWrite = write;
        sendDurableReplies();
        return takeEffects();
    }

    private void receive(NodeId from, int fromPlace, Content word) {
        boolean asksForVote = word instanceof Prepare || word instanceof Propose;
        if (asksForVote && !awaitedAddresses().isEmpty()) {
            return; // the proposer tries again
        }
        String voter = members.voterOf(from, fromPlace);
        if (word instanceof Prepare prepare) {
            yieldTo(prepare.ballot());
            reply(from, acceptor.prepare(prepare));
        } else if (word instanceof Propose propose) {
            yieldTo(propose.ballot());
            reply(from, acceptor.propose(propose));
        } else if (word instanceof Promise promise) {
            if (from.equals(self)) {
                attempt.filter(a -> a.ballot().equals(promise.ballot()))
                        .ifPresent(a -> sendToOthers(new Prepare(a.ballot())));
            }
            if (isUnique(voter)) {
                attempt.flatMap(a -> a.promised(voter, promise, new Choice(self, newClusterId(random))))
                        .ifPresent(choice -> propose(new Propose(promise.ballot(), choice)));
            }
        } else if (word instanceof Agreed agreed) {
            if (isUnique(voter)) {
                attempt.flatMap(a -> a.agreed(voter, agreed.ballot())).ifPresent(this::chosen);
            }
        } else if (word instanceof Rejected late) {
            highestRound = Math.max(highestRound, late.promised().round());
        } else if (word instanceof Chosen outcome) {
            chosen(outcome.choice());
        } else if (!(word instanceof Ready)) {
            throw new AssertionError("unhandled " + word);
        }
    }

    /**
     * Postpones this node's next attempt if the ballot is another node's, so that the other attempt has time to finish.
     */
    private void yieldTo(Ballot ballot) {
        highestRound = Math.max(highestRound, ballot.round());
        if (!ballot.by().equals(self)) {
            nextAttemptNanos = now + ATTEMPT_NANOS + jitter();
        }
    }

    private void reply(NodeId to, Acceptor.Answer answer) {
        if (answer.promiseChanged()) {
            effects.add(new Effect.StorePromise(++lastWrite, acceptor.promise()));
        }
        // Delay the reply until the last write is on disk. Do so even if this request did not change the promise,
        // because an earlier change may not be on disk yet.
        delayedReplies.add(new DelayedReply(lastWrite, to, answer.word()));
        sendDurableReplies();
    }

    private void sendDurableReplies() {
        while (!delayedReplies.isEmpty() && delayedReplies.peek().write() <= durableWrite) {
            DelayedReply answer = delayedReplies.remove();
            send(answer.to(), answer.word());
        }
    }

    private void chosen(Choice choice) {
        if (chosen.isPresent()) {
            return;
        }
        chosen = Optional.of(choice);
        if (choice.bootstrapNode().equals(self)) {
            effects.add(new Effect.Bootstrap(choice.clusterId()));
        } else {
            send(choice.bootstrapNode(), new Chosen(choice));
        }
    }

    private boolean mayAttempt() {
        return hasUndecidedQuorum() && awaitedAddresses().isEmpty();
    }

    private boolean hasUndecidedQuorum() {
        return takesPart() && chosen.isEmpty() && presentVoters().size() >= quorum();
    }

    /**
     * Returns the addresses that delay the bootstrap. A listed node that announces itself has answered, even if it
     * advertises another address than the listed one.
     */
    private List<String> awaitedAddresses() {
        return addressWait.awaited(claimedVotes().toList(), now);
    }

    private boolean takesPart() {
        return place.isPresent() && !clusterSeen;
    }

    private void begin() {
        nextAttemptNanos = now + ATTEMPT_NANOS + jitter();
        highestRound++;
        var ballots = new BootstrapBallot(new Ballot(highestRound, self), quorum());
        attempt = Optional.of(ballots);
        // Ask only this node's own acceptor for now. The other nodes are asked after the ballot is on this node's disk.
        receive(self, place.orElseThrow(), new Prepare(ballots.ballot()));
    }

    private void propose(Propose proposal) {
        sendToOthers(proposal);
        receive(self, place.orElseThrow(), proposal);
    }

    /**
     * Schedules the first attempt when a majority has become present. The first present node in the list starts
     * immediately, and the other nodes wait.
     */
    private void updateMajority() {
        boolean now = mayAttempt();
        if (now && !hadMajority) {
            boolean first = presentVoters().get(0).equals(members.voterOf(self, place.orElseThrow()));
            nextAttemptNanos = this.now + (first ? 0 : TIMEOUT_NANOS + jitter());
        }
        hadMajority = now;
    }

    private void sendToOthers(Content word) {
        view.stream().filter(node -> !node.equals(self)).forEach(node -> send(node, word));
    }

    private void send(NodeId to, Content word) {
        int from = place.orElse(-1);
        if (to.equals(self)) {
            place.ifPresent(own -> receive(self, own, word));
        } else {
            effects.add(new Effect.Send(to, new Message.Bootstrap(new BootstrapMessage(members.list(), from, word))));
        }
    }

    private boolean isPlace(int number) {
        return number >= 0 && number < members.places().size();
    }

    /** Returns true if exactly one node has recently claimed this vote. */
    private boolean isUnique(String voter) {
        return claimedVotes().filter(voter::equals).count() == 1;
    }

    private Stream<String> claimedVotes() {
        return Stream.concat(
                announcements.values().stream().map(Announcement::voter),
                place.map(own -> members.voterOf(self, own)).stream());
    }

    private List<String> presentVoters() {
        return claimedVotes().filter(this::isUnique).sorted().toList();
    }

    private List<String> missing() {
        return members.places().stream().filter(voter -> !isUnique(voter)).toList();
    }

    /** Returns a random id for a new cluster. */
    public static UUID newClusterId(RandomGenerator random) {
        long high = (random.nextLong() & ~0xF000L) | 0x4000L; // version 4: random
        long low = (random.nextLong() & ~(3L << 62)) | (2L << 62);
        return new UUID(high, low);
    }

    private long jitter() {
        return random.nextLong(ATTEMPT_NANOS);
    }

    private List<Effect> takeEffects() {
        List<Effect> taken = effects;
        effects = new ArrayList<>();
        return taken;
    }
}
