package io.arewealive.core.fleet.handler;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.thread.ForeignText;
import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.failover.leadership.LeadershipController;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.failover.LeaderTask;
import io.arewealive.heartbeat.ServiceChange;
import io.arewealive.heartbeat.Worker;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Delivers events to a worker while this node holds the worker's leadership, and stores the delivery progress. */
final class WorkerDelivery implements LeaderTask {

    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);
    private static final int BATCH_SIZE = 100;
    private static final int MAX_MESSAGE_LENGTH = 200;

    private final String name;
    private final Worker worker;
    private final ControllerContext context;
    private final Events events;

    WorkerDelivery(String name, Worker worker, ControllerContext context, Events events) {
        this.name = name;
        this.worker = worker;
        this.context = context;
        this.events = events;
    }

    @Override
    public void run(long token) throws InterruptedException {
        WorkerProgress progress = begin(token);
        Duration pause = INTERVAL;
        while (true) {
            long from = progress.event();
            List<Event> next = events.since(EventStream.CLUSTER, from, BATCH_SIZE);
            List<ServiceChange> changes = next.stream()
                    .filter(event -> event.type() == EventType.SERVICE || event.type() == EventType.INSTANCE)
                    .map(event -> new ServiceChange(
                            event.number(), event.time(), event.subject(), event.message(), event.details()))
                    .toList();
            long until = next.isEmpty() ? from : next.get(next.size() - 1).number();
            Optional<String> problem = changes.isEmpty() ? progress.problem() : tryToWork(changes);
            if (!changes.isEmpty()) {
                progress = new WorkerProgress(problem.isEmpty() ? until : from, problem);
                store(progress, token);
            } else {
                // Advance in memory only: the worker does not handle these events, so no write is needed.
                progress = new WorkerProgress(until, problem);
            }
            pause = problem.isEmpty() ? INTERVAL : Backoff.next(pause, MAX_RETRY_DELAY);
            if (next.size() < BATCH_SIZE || problem.isPresent()) {
                Thread.sleep(pause.toMillis());
            }
        }
    }

    /**
     * Returns the progress that the worker's previous leader has stored. First waits until the local copy of the store
     * shows that this node holds the leadership. The wait guarantees that the local copy also contains the previous
     * leader's progress.
     */
    private WorkerProgress begin(long token) throws InterruptedException {
        RecordSnapshot records = context.records().snapshot();
        while (!isLeader(records, token)) {
            Thread.sleep(INTERVAL.toMillis());
            records = context.records().snapshot();
        }
        Optional<WorkerProgress> noted = records.find(WorkerProgress.RECORDS, name);
        if (noted.isPresent()) {
            return noted.get();
        }
        var first = new WorkerProgress(
                events.last(EventStream.CLUSTER), Optional.empty()); // a new worker does not receive earlier events
        store(first, token);
        return first;
    }

    /** Passes the changes to the worker. Returns the failure reason, or empty on success. */
    private Optional<String> tryToWork(List<ServiceChange> changes) throws InterruptedException {
        try {
            worker.work(changes);
            return Optional.empty();
        } catch (InterruptedException e) {
            throw e;
        } catch (Throwable e) { // a worker may throw anything
            return Optional.of(ForeignText.messageOf(e, MAX_MESSAGE_LENGTH));
        }
    }

    private void store(WorkerProgress progress, long token) throws InterruptedException {
        var write = new Command.Write(new KvWrite.All(List.of(
                new KvWrite.RequireLease(token),
                new KvWrite.Set(WorkerProgress.RECORDS.key(name), WorkerProgress.RECORDS.write(progress), 0))));
        while (true) {
            var outcome = new CompletableFuture<Outcome>();
            context.store().submit(write, WRITE_TIMEOUT, outcome::complete);
            try {
                if (outcome.get() instanceof Outcome.Done
                        || !isLeader(context.records().snapshot(), token)) {
                    return;
                }
            } catch (ExecutionException e) {
                throw new IllegalStateException(e);
            }
            Thread.sleep(INTERVAL.toMillis());
        }
    }

    private boolean isLeader(RecordSnapshot records, long token) {
        return LeadershipController.tokenOf(Workers.LEADERSHIP_PREFIX + name, records) == token;
    }
}
