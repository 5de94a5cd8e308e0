package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Sections;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeadershipViewTest {

    private static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private final KvState store = new KvState();

    private final KeyHistory history = new KeyHistory();
    private final ReplicatedRecords records = new ReplicatedRecords(() -> store, history);
    private long nanos;
    private final VacantLeaderships vacancies = new VacantLeaderships(() -> nanos);

    @BeforeEach
    void electOneOfTwoCandidates() {
        addCandidate("db-2");
        addCandidate("db-1");
        write(new KvWrite.Grant(Duration.ofSeconds(3)));
        write(new KvWrite.Set(
                "awa/leadership/report",
                LeadershipRecords.HOLDERS.write(new LeaderRecord(
                        id("db-1"),
                        "db-1",
                        1,
                        "",
                        NOON,
                        Optional.empty(),
                        List.of("db-2 is not online"),
                        Optional.empty())),
                1));
    }

    @Test
    void readsLeaderFromRecords() {
        List<LeadershipStatus> shown = shown(true, NodeState.ONLINE, NodeState.OFFLINE);

        assertEquals(
                List.of(new LeadershipStatus(
                        "report",
                        Optional.of("db-1"),
                        OptionalLong.of(1),
                        Optional.of(NOON),
                        List.of("db-1", "db-2"),
                        List.of("db-2 is not online"),
                        Optional.empty(),
                        Optional.empty())),
                shown);
        assertEquals(List.of(), problems(true, NodeState.OFFLINE, NodeState.OFFLINE));
    }

    @Test
    void candidatesOfALongerNameAreNotListed() {
        var other = new Candidate(id("db-3"), "db-3", 0, false, "", "", "");
        write(new KvWrite.Set("awa/candidate/report2/" + other.node(), LeadershipRecords.CANDIDATES.write(other), 0));

        assertEquals(
                List.of(List.of("db-1", "db-2"), List.of("db-3")),
                shown(true, NodeState.ONLINE, NodeState.ONLINE, NodeState.ONLINE).stream()
                        .map(LeadershipStatus::candidates)
                        .toList());
    }

    /** Without a quorum, this node does not notice if another one becomes leader. */
    @Test
    void reportsNoLeaderWithoutQuorum() {
        LeadershipStatus shown =
                shown(false, NodeState.ONLINE, NodeState.ONLINE).get(0);

        assertEquals(Optional.empty(), shown.leader());
        assertEquals(OptionalLong.empty(), shown.token());
        assertEquals(Optional.of("no quorum; the last known leader is db-1"), shown.problem());
        assertEquals(List.of(), problems(false, NodeState.ONLINE, NodeState.ONLINE));
    }

    @Test
    void reportsVacantLeadershipWithoutOnlineCandidate() {
        write(new KvWrite.Unset("awa/leadership/report"));

        assertEquals(
                List.of(new Problem(
                        ProblemCode.LEADERSHIP_VACANT,
                        Severity.WARNING,
                        "leadership report",
                        "it has no leader: none of its candidates is online (db-1, db-2)",
                        "start one of them; for the history see: awa leadership show report")),
                problems(true, NodeState.OFFLINE, NodeState.LEFT));
        assertEquals(
                List.of(Severity.INFO),
                problems(true, NodeState.OFFLINE, NodeState.ONLINE).stream()
                        .map(Problem::severity)
                        .toList());
        assertEquals(List.of(), problems(true), "the candidates are deleted from the node table");
        assertEquals(
                List.of(),
                vacancies.problems(
                        statusWith(true, NodeState.OFFLINE),
                        shown(true, NodeState.OFFLINE),
                        "report"::equals,
                        records.snapshot(),
                        Wording.COMMANDS),
                "another problem already reports it");
    }

    @Test
    void vacancyWithOnlineCandidatesBecomesAWarningWhenItLasts() {
        write(new KvWrite.Unset("awa/leadership/report"));
        assertEquals(Severity.INFO, problems(true, NodeState.ONLINE).get(0).severity());

        nanos += Duration.ofMinutes(1).toNanos();
        assertEquals(Severity.WARNING, problems(true, NodeState.ONLINE).get(0).severity());

        assertEquals(List.of(), problems(false, NodeState.ONLINE));
        assertEquals(
                Severity.INFO,
                problems(true, NodeState.ONLINE).get(0).severity(),
                "the time counts from the return of the quorum");
    }

    @Test
    void twoShortVacanciesAreNotTakenForALongOne() {
        KvValue holder = store.find("awa/leadership/report").orElseThrow().value();
        for (int election = 0; election < 2; election++) {
            write(new KvWrite.All(List.of(
                    new KvWrite.Grant(Duration.ofSeconds(2)),
                    new KvWrite.Set("awa/leadership/report", holder, KvWrite.NEW_LEASE))));
            var unused = records.snapshot();
            nanos += Duration.ofMinutes(1).toNanos();
            write(new KvWrite.Unset("awa/leadership/report"));

            assertEquals(Severity.INFO, problems(true, NodeState.ONLINE).get(0).severity());
        }
    }

    @Test
    void reportsUnreadableRecordAndHowToDeleteIt() {
        write(new KvWrite.Set("awa/leadership/report", KvValue.of("{\"v\":2}"), 0));
        write(new KvWrite.Set("awa/leadership/x; reboot", KvValue.of("?"), 0));

        assertEquals(
                List.of(new Problem(
                        ProblemCode.RECORD_UNREADABLE,
                        Severity.WARNING,
                        "leadership report",
                        "its leader cannot be determined, and no node takes over: awa/leadership/report: it has"
                                + " version 2, but this version of AWA only supports 1",
                        "to have the record recreated, delete it: awa kv unset --force awa/leadership/report")),
                problems(true, NodeState.ONLINE, NodeState.ONLINE));
    }

    @Test
    void namesakeOfADeletedCandidateIsNoCandidate() {
        write(new KvWrite.Unset("awa/leadership/report"));
        addCandidate(new Candidate(id("former"), "db-3", 0, true, "", "", ""));
        NodeState[] states = {NodeState.OFFLINE, NodeState.OFFLINE, NodeState.ONLINE};

        assertEquals(List.of("db-1", "db-2"), shown(true, states).get(0).candidates());
        assertEquals(
                "it has no leader: none of its candidates is online (db-1, db-2)",
                problems(true, states).get(0).message());
    }

    @Test
    void renamedCandidateIsListedUnderItsCurrentName() {
        addCandidate(new Candidate(id("db-2"), "db-3", 0, false, "", "", ""));

        LeadershipStatus shown = LeadershipView.of(
                        records.snapshot(), statusWith(true, NodeState.ONLINE, NodeState.ONLINE, NodeState.ONLINE))
                .withNext()
                .get(0);

        assertEquals(List.of("db-1", "db-2"), shown.candidates());
        assertEquals(Optional.of("db-2"), shown.next());
    }

    @ParameterizedTest
    @CsvSource({"db-1, INFO", "db-2, WARNING", "deleted, WARNING"})
    void onlyAFailureOnAnOnlineNodeExplainsALongVacancy(String failed, Severity severity) {
        write(new KvWrite.Unset("awa/leadership/report"));
        addCandidate(new Candidate(id(failed), failed, 0, true, "", "no queue", ""));
        var unused = problems(true, NodeState.ONLINE, NodeState.OFFLINE);

        nanos += Duration.ofMinutes(1).toNanos();

        assertEquals(
                severity,
                problems(true, NodeState.ONLINE, NodeState.OFFLINE).get(0).severity());
    }

    @Test
    void recordsOfDeletedNodesAreDeletedInBatches() {
        for (int i = 0; i <= ObsoleteCandidates.MAX_PER_WRITE; i++) {
            addCandidate("container-" + i);
        }
        ClusterStatus status = statusWith(true, NodeState.ONLINE, NodeState.OFFLINE);

        for (int expected : List.of(ObsoleteCandidates.MAX_PER_WRITE, 1)) {
            List<KvWrite> deletions = ObsoleteCandidates.deletions(records.snapshot(), status);
            assertEquals(expected, deletions.size());
            write(new KvWrite.All(deletions));
        }

        assertEquals(2, records.snapshot().all(LeadershipRecords.CANDIDATES).size());
    }

    private List<LeadershipStatus> shown(boolean quorum, NodeState... states) {
        return LeadershipView.of(RecordSnapshot.of(store), statusWith(quorum, states))
                .withPrefix("");
    }

    /** Returns the problems if db-1, db-2 … are in these states. */
    private List<Problem> problems(boolean quorum, NodeState... states) {
        return vacancies.problems(
                statusWith(quorum, states), shown(quorum, states), name -> false, records.snapshot(), Wording.COMMANDS);
    }

    /** Returns a cluster status in which db-1, db-2 … are in these states. */
    static ClusterStatus statusWith(boolean quorum, NodeState... states) {
        List<NodeStatus> nodes = new ArrayList<>();
        for (NodeState state : states) {
            String name = "db-" + (nodes.size() + 1);
            nodes.add(NodeStatus.COLUMNS.with(
                    NodeStatus.unknown(id(name), name, "localhost", 7800, Lifetime.PERMANENT, NOON, ""),
                    Map.of("status", state.word())));
        }
        return new ClusterStatus(
                "orders",
                NOON,
                "db-1",
                id("db-1"),
                1,
                ChangeHash.EMPTY,
                true,
                quorum,
                Optional.empty(),
                1,
                1,
                List.of(),
                "loopback",
                nodes,
                List.of(),
                Sections.EMPTY);
    }

    private void addCandidate(String node) {
        addCandidate(new Candidate(id(node), node, 0, false, "", "", ""));
    }

    private void addCandidate(Candidate candidate) {
        write(new KvWrite.Set(
                "awa/candidate/report/" + candidate.node(), LeadershipRecords.CANDIDATES.write(candidate), 0));
    }

    private void write(KvWrite write) {
        store.apply(write, new WriteContext("test", 0, 10_000, history::add, lease -> {}));
    }

    private static NodeId id(String name) {
        return new NodeId(UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
    }
}
