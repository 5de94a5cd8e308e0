package io.arewealive.core.packages.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.core.packages.records.HostGuard;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PackageRecords;
import io.arewealive.core.packages.records.PackageView;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.Presence.State;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.PackageStatus;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What db-1 decides about a package that may run on db-2, and how long it waits before. A decision that is too early lets it run twice. */
@Tag("R16")
class TakeoverRulesTest {
    private final PackageFixture cluster = new PackageFixture();
    private final KvState store = new KvState();
    private final TakeoverRules rules = new TakeoverRules(new FenceRules());
    private final NodeId self = cluster.nodes.get("db-1").id();
    private final NodeId other = cluster.nodes.get("db-2").id();
    private final Local local = new Local();
    private List<String> facts = List.of();

    /**
     * Unless the facts say otherwise, db-1 holds the leadership, db-2 is offline, and there is no fence.
     *
     * @param expected the first decision, and after how many seconds
     */
    @ParameterizedTest
    @Tag("slow")
    @CsvSource(delimiter = '|', textBlock = """
        STARTED     | -                           | PRESUMED 0
        STARTED     | bystander                   | nothing
        STARTED     | leased                      | nothing
        STARTED     | closing                     | nothing
        STARTED     | leased proof                | STOPPED 0
        PRESUMED    | proof                       | nothing
        STARTED     | fence                       | fence 0
        STARTED     | local-fence                 | fence 0
        STARTED     | failed-fence                | fence 5
        STARTED     | agent                       | fence 0
        STARTED     | agent left                  | fence 10
        STARTED     | agent default-lease         | fence 8
        STARTED     | agent left default-lease    | fence 10
        STARTED     | fence default-lease         | fence 0
        STARTED     | default-lease               | PRESUMED 0
        STARTED     | fence left                  | fence 0
        STARTED     | watchdog                    | PRESUMED 30
        STARTED     | watchdog rewritten          | PRESUMED 50
        STARTED     | disk                        | blocked 0
        STARTED     | local-disk                  | blocked 0
        STARTED     | disk local-disk online      | blocked 10
        STARTED     | disk local-disk proof       | STOPPED 0
        STARTED     | disk replaced probed        | blocked 0
        STARTED     | disk local-disk fence       | fence 0
        STARTED     | disk local-disk agent fence | fence 0
        STARTED     | disk local-disk watchdog    | PRESUMED 30
        STARTED     | online                      | PRESUMED 10
        STARTED     | online addresses            | PRESUMED 0
        STARTED     | online addresses agent      | fence 10
        STARTED     | online failed-fence         | fence 10
        CHECKING    | online                      | blocked 40
        FOUND       | -                           | blocked 0
        FOUND       | bystander                   | nothing
        STARTED     | leased frozen               | blocked 10
        STARTED     | fence replaced              | blocked 10
        STARTED     | fence replaced probed       | STOPPED 0
        STARTED     | fence replaced probed moved | blocked 10
        STARTED     | agent replaced probed       | blocked 10
        STARTED     | failed-fence replaced probed | blocked 10
        STOPPED     | leased                      | release 10
        STOPPED     | leased online               | nothing
        STOPPED     | leased former-run           | release 10
        PRESUMED    | leased former-run unwritten | nothing
        PRESUMED    | leased unwritten            | release 10
        UNANSWERED  | -                           | PRESUMED 0
        UNANSWERED  | online                      | nothing
        STOPPED     | online unwritten            | UNANSWERED 40
        STOPPED     | online unwritten bystander  | nothing
        FOUND       | online unwritten alerted    | nothing
        PRESUMED    | replaced                    | nothing
        PRESUMED    | replaced running-here       | forgotten 0
        """)
    void decidesAfterTheRightTime(State state, String situation, String expected) {
        facts = List.of(situation.split(" "));
        Presence presence = arrange(state);

        assertEquals(expected, firstDecision(presence));
    }

    private Presence arrange(State state) {
        apply(new KvWrite.Set(
                PackageRecords.DEFINITIONS.key("db"),
                KvValue.of("{\"v\":1,\"scripted\":" + !has("addresses") + "}"),
                0));
        long token = cluster.hold(store, "db", has("leased") ? "db-2" : has("bystander") ? "db-3" : "db-1");
        cluster.setState("db-2", has("online") ? NodeState.ONLINE : has("left") ? NodeState.LEFT : NodeState.OFFLINE);
        if (has("replaced")) {
            cluster.nodes.put("db-2", NodeStatus.COLUMNS.with(cluster.nodes.remove("db-3"), Map.of("name", "db-2")));
        }
        if (has("failed-fence") && !has("replaced")) {
            cluster.nodes.remove("db-3"); // it would have the next turn
        }
        cluster.nodes.forEach((name, node) -> {
            var candidate = new Candidate(node.id(), name, 0, true, "", "", "");
            apply(((Command.Write) LeadershipCommands.command(new LeadershipDecision.Enter(
                            1,
                            Duration.ZERO,
                            new TreeMap<>(Map.of(PackageStatus.LEADERSHIP_PREFIX + "db", candidate)))))
                    .write());
            if (!name.equals("db-2") || has("probed")) {
                store(new Presence(
                        new Presence.Host(node.id(), name, node.host(), 1),
                        node.id().equals(self) && has("running-here") ? State.STARTED : State.STOPPED,
                        step(0).view().round(),
                        Presence.Run.NONE));
            }
        });
        var guard = new HostGuard(has("agent"), Duration.ofSeconds(has("watchdog") ? 30 : 0));
        var run = new Presence.Run(
                has("leased") && !has("former-run") ? token : 99,
                has("frozen"),
                has("fence"),
                guard,
                "proof",
                "failure");
        var presence = new Presence(
                new Presence.Host(other, "db-2", has("moved") ? "former.test" : "localhost", has("unwritten") ? 0 : 1),
                state,
                step(0).view().round(),
                run.withUnfencedStorage(has("disk")),
                has("failed-fence") ? 1 : 0,
                Optional.of("alerted").filter(this::has));
        store(presence);
        return presence;
    }

    private String firstDecision(Presence before) {
        for (int second = 0; second <= 60; second++) {
            if (second == 20 && has("rewritten")) {
                store(before.in(State.CHECKING));
            }
            PackageStep step = step(second);
            rules.observe(step);
            Optional<PackageStep.Proposal> proposal = rules.propose(step);
            if (proposal.isPresent()) {
                proposal.get().change().writes().forEach(this::apply);
                if (step(second).view().presences().count()
                        <= step.view().presences().count()) { // not the silence of a new node
                    return effect(before, step(second).view()) + " " + second;
                }
            }
        }
        return "nothing";
    }

    /** A fence begins with a write that changes nothing. */
    private String effect(Presence before, PackageView view) {
        Presence after = view.presence(other).orElse(null);
        if (after == null) {
            return "forgotten";
        }
        if (after.equals(before)) {
            return view.held().isEmpty() ? "release" : "fence";
        }
        return after.state() == before.state() ? "blocked" : after.state().name();
    }

    private PackageStep step(int second) {
        Map<NodeId, Long> reporters =
                cluster.nodes.values().stream().collect(Collectors.toMap(NodeStatus::id, node -> 1L));
        var packages = PackagesSnapshot.read(
                RecordSnapshot.of(store), cluster.snapshot().status(), reporters, PackageFixture.NOON);
        PackageView view = packages.view("db");
        local.lease = view.held()
                .filter(held -> held.holder().node().equals(self))
                .map(held -> new LocalNode.Lease(held.lease(), held.holder(), Duration.ofSeconds(1)));
        return new PackageStep(
                view,
                new PackageRules(packages, new PackageRelations(packages.definitions()), any -> true),
                local,
                second * 1_000_000_000L,
                () -> 1,
                new ArrayList<>());
    }

    private boolean has(String fact) {
        return facts.contains(fact);
    }

    private void store(Presence presence) {
        apply(step(0).writes().put(presence));
    }

    private void apply(KvWrite write) {
        assertTrue(
                store.apply(write, new WriteContext(KvKeys.ownAuthor("db-1"), 0, 100_000, changed -> {}, lease -> {}))
                        .isDone());
    }

    private final class Local implements LocalNode {
        Optional<Lease> lease = Optional.empty();

        @Override
        public Optional<PackageDecision.Enter> candidacy() {
            return Optional.of(new PackageDecision.Enter(PackageDefinition.DEFAULT, LeadershipOptions.DEFAULT));
        }

        @Override
        public Optional<Lease> lease() {
            return lease;
        }

        @Override
        public Duration leaseRemaining(long token) {
            return Duration.ZERO;
        }

        @Override
        public Optional<String> stoppingUnit() {
            return Optional.empty();
        }

        @Override
        public boolean hasFence() {
            return has("local-fence");
        }

        @Override
        public boolean usesBlockStorage() {
            return has("local-disk");
        }

        @Override
        public HostGuard guard(PackageDefinition definition) {
            return new HostGuard(false, Duration.ZERO);
        }

        @Override
        public Duration agentLimit(String node) {
            return Duration.ofSeconds(20);
        }

        @Override
        public Duration fenceDelay() {
            return Duration.ofSeconds(has("default-lease") ? 8 : 0);
        }

        @Override
        public Optional<String> defect() {
            return Optional.empty();
        }

        @Override
        public HostFacts facts() {
            return HostFacts.UNKNOWN;
        }

        @Override
        public String stoppedDigest() {
            return "";
        }

        @Override
        public String failureDigest() {
            return "";
        }

        @Override
        public OptionalLong stoppedNanos() {
            return OptionalLong.empty();
        }

        @Override
        public boolean hasReceived(String digest) {
            return has(digest);
        }

        @Override
        public boolean hasExpiredSupervisor() {
            return false;
        }

        @Override
        public boolean hasPreviousSupervisor() {
            return false;
        }

        @Override
        public boolean isOwnIncarnation(long incarnation) {
            return true;
        }

        @Override
        public boolean runs(String otherPackage) {
            return false;
        }

        @Override
        public boolean isClosing() {
            return has("closing");
        }
    }
}
