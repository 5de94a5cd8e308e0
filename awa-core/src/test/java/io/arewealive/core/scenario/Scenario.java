package io.arewealive.core.scenario;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.fleet.registry.RegistrySnapshot;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.core.simulation.StoreCommands;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Statuses;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Three nodes with the real controllers of services, actions and alerts, in virtual time. The test decides which nodes are online, and they share one
 * store without Raft. The simulator checks invariants under random faults; a scenario checks exact results.
 */
public final class Scenario {

    public final Inbox inbox = new Inbox("ops", Severity.WARNING);

    /** The problems that all nodes observe. */
    public final List<Problem> problems = new ArrayList<>();

    public final List<Event> events = new ArrayList<>();

    /** The commands that have run on daemons, such as {@code n1 start web}. */
    public final List<String> commands = new ArrayList<>();

    public boolean isStoreFull;

    /** Whether the quorum needs something that is missing, such as a database. */
    boolean lacksQuorum;

    public int writes;
    public long epoch = 1;

    private final Map<EventType, Runnable> reactions = new HashMap<>();
    private final KvState store = new KvState();
    private final KeyHistory history = new KeyHistory();
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::nanos).thenComparingLong(Task::order));

    /** A monotonic clock has no fixed origin. */
    private final long startNanos = Duration.ofDays(400).toNanos();

    private long nanos = startNanos;
    private long order;

    final ReplicatedRecords records = new ReplicatedRecords(() -> store, history);

    public final ScenarioNode n1 = new ScenarioNode(this, 1);
    public final ScenarioNode n2 = new ScenarioNode(this, 2);
    public final ScenarioNode n3 = new ScenarioNode(this, 3);

    /** The node table. */
    public final List<ScenarioNode> nodes = new ArrayList<>(List.of(n1, n2, n3));

    ScenarioNode preferredLeader = n1;

    private record Task(long nanos, long order, Runnable body) {}

    public Scenario() {
        nodes.forEach(ScenarioNode::start);
    }

    long nanos() {
        return nanos;
    }

    public Instant now() {
        return Statuses.NOON.plusNanos(nanos - startNanos);
    }

    /** Returns what cancels the task. */
    Runnable after(Duration pause, Runnable body) {
        var task = new Task(nanos + pause.toNanos(), order++, body);
        tasks.add(task);
        return () -> tasks.remove(task);
    }

    public void run(long seconds) {
        long endNanos = nanos + Duration.ofSeconds(seconds).toNanos();
        while (!tasks.isEmpty() && tasks.peek().nanos() <= endNanos) {
            Task task = tasks.remove();
            nanos = task.nanos();
            task.body().run();
        }
        nanos = endNanos;
    }

    /** Runs until the condition holds, which must take between these numbers of seconds. */
    public void await(int earliest, int latest, BooleanSupplier condition) {
        int seconds = 0;
        for (; !condition.getAsBoolean(); seconds++) {
            assertTrue(seconds < latest, () -> "not within " + latest + " s: " + this);
            run(1);
        }
        assertTrue(seconds >= earliest, "already after " + seconds + " s: " + this);
    }

    Outcome apply(Command command) {
        writes++;
        List<KvChange> changes = new ArrayList<>();
        CommandResult result = isStoreFull
                ? CommandResult.refused(Refusal.FULL, 0, "the store is full")
                : StoreCommands.apply(
                        command, store, new WriteContext("", now().toEpochMilli(), 1 << 20, changes::add, lease -> {}));
        history.addAll(changes);
        if (result.isDone() && command instanceof Command.WriteAndPublish write) {
            write.events().forEach(this::publish);
        }
        return result.outcome(CommandId.madeAt(0), false);
    }

    public void publish(ClusterEventDraft draft) {
        events.add(new Event(
                EventStream.CLUSTER,
                events.size() + 1,
                now(),
                draft.type(),
                draft.severity(),
                draft.subject(),
                draft.message(),
                draft.details()));
        Optional.ofNullable(reactions.remove(draft.type())).ifPresent(Runnable::run);
    }

    /** Lets something happen before any node sees the next event of a type. */
    void onNextEvent(EventType type, Runnable reaction) {
        reactions.put(type, reaction);
    }

    public void write(KvWrite write) {
        apply(new Command.Write(write)).orElseThrow();
    }

    public List<String> keys(String prefix) {
        return store.withPrefix(prefix).stream().map(KvEntry::key).toList();
    }

    /** Returns a node that is online. It is the Raft leader if there is a quorum. */
    ScenarioNode leader() {
        return Stream.concat(Stream.of(preferredLeader), nodes.stream())
                .filter(ScenarioNode::isOnline)
                .findFirst()
                .orElseThrow();
    }

    public RegistrySnapshot registry() {
        return RegistrySnapshot.of(records.snapshot());
    }

    public ClusterStatus status() {
        return leader().status();
    }

    /** Returns the warnings and critical problems of the status, such as {@code critical service-down service web}. */
    public List<String> alarms() {
        return status().problems().stream()
                .filter(each -> each.severity() != Severity.INFO)
                .map(Inbox::describe)
                .toList();
    }

    /** Returns severity and message of the cluster events of one type. */
    public List<String> events(EventType type) {
        return events.stream()
                .filter(each -> each.type() == type)
                .map(each -> each.severity().word() + " " + each.message())
                .toList();
    }

    /** Returns the commands since the last call. */
    public String takeCommands() {
        String all = String.join(", ", commands);
        commands.clear();
        return all;
    }

    @Override
    public String toString() {
        return commands + " " + inbox + " "
                + events.stream().map(Event::message).toList();
    }
}
