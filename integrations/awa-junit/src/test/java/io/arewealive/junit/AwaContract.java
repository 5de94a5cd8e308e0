package io.arewealive.junit;

import static io.arewealive.junit.Waiting.LIMIT;
import static io.arewealive.junit.Waiting.awaiting;
import static io.arewealive.junit.Waiting.next;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.ask.Answer;
import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.LockStatus;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus;
import io.arewealive.health.HealthOptions;
import io.arewealive.health.HealthReporter;
import io.arewealive.health.HealthResult;
import io.arewealive.health.HealthState;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWatch;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Operator;
import io.arewealive.kv.Reading;
import io.arewealive.part.Registration;
import io.arewealive.status.Fitness;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.PeerEvent;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What an application can rely on, with a real node as with the in-memory one. The tests may share a node, so each has its own names. */
abstract class AwaContract {

    static final Instant START = Instant.parse("2030-05-01T12:00:00Z");

    private static final Duration BRIEFLY = Duration.ofMillis(50);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final KvValue ONE = KvValue.of("1");
    private static final KvValue TWO = KvValue.of("2");
    private static final KvValue TEN = KvValue.of("10");

    abstract Awa awa();

    abstract void advanceClock(Duration time);

    abstract void letLeasesRun(Duration time);

    abstract void withoutQuorum(Callable<?> check) throws Exception;

    /** Closes the current result of {@link #awa}. */
    abstract void closeNode();

    @Test
    void healthCheckIsCalledRepeatedlyAndItsExceptionMeansDown() {
        var isBroken = new AtomicBoolean();
        HealthOptions options =
                HealthOptions.DEFAULT.withInterval(Duration.ofMillis(100)).withTimeout(LIMIT);
        HealthReporter check = awa().healthCheck("mail", options, () -> {
            if (isBroken.get()) {
                throw new IllegalStateException("refused");
            }
            return HealthResult.degraded("slow");
        });
        letLeasesRun(SECOND);
        awaitCheck("mail", "DEGRADED WARNING slow");

        isBroken.set(true);
        letLeasesRun(SECOND);
        awaiting().until(() -> info().health() == HealthState.DOWN);
        assertEquals(List.of("mail"), info().failingChecks());

        check.close();
        awaitCheck("mail");
        assertEquals(HealthState.UNKNOWN, info().health());
    }

    @Test
    void pushedResultIsPublishedWithoutQuorumAndKeepsTheOnlyPublisherReady() throws Exception {
        HealthReporter queue = awa().healthReporter("queue", HealthOptions.DEFAULT.asEssential());
        awaitCheck("queue", "UNKNOWN INFO");
        queue.report(HealthResult.UP);
        awaiting().until(() -> info().fitness() == Fitness.FIT);

        withoutQuorum(() -> {
            queue.report(HealthResult.down("no route to amqp://shop:secret@queue.test"));
            awaiting().until(() -> info().health() == HealthState.DOWN);
            assertEquals(Fitness.IMPAIRED, info().fitness());
            assertTrue(info().isReady());
            String text =
                    awa().status().sections().of(Section.HEALTH_CHECKS).get(0).text();
            assertTrue(text.startsWith("no route") && !text.contains("secret"), text);
            return true;
        });
        awaiting()
                .until(() -> awa().status().problems().stream()
                        .anyMatch(problem -> problem.code() == ProblemCode.HEALTH_CHECK_FAILED));

        queue.close();
        queue.report(HealthResult.UP);
        awaitCheck("queue");
    }

    @Test
    void invalidDuplicateAndExcessHealthChecksAreRefused() {
        assertThrows(IllegalArgumentException.class, () -> awa().healthReporter("a b", HealthOptions.DEFAULT));
        List<HealthReporter> checks = new ArrayList<>();
        checks.add(awa().healthReporter("limit-0", HealthOptions.DEFAULT));
        assertThrows(IllegalArgumentException.class, () -> awa().healthReporter("limit-0", HealthOptions.DEFAULT));
        while (checks.size() < 64) {
            checks.add(awa().healthReporter("limit-" + checks.size(), HealthOptions.DEFAULT));
        }
        assertThrows(IllegalArgumentException.class, () -> awa().healthReporter("limit-64", HealthOptions.DEFAULT));

        checks.forEach(HealthReporter::close);
        awaiting()
                .until(() -> awa().status().sections().of(Section.HEALTH_CHECKS).isEmpty());
    }

    @Test
    void tagsSelectPeersAndReachPeerListeners() throws InterruptedException {
        awaiting().until(() -> info().isReady());
        String own = name();
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        Registration listener = awa().addPeerListener(event -> {
            if (event.node().name().equals(own) && event.type() != PeerEvent.Type.HEALTH_CHANGED) {
                events.add(event.type() + " " + event.node().info().tags());
            }
        });
        assertEquals("JOINED {}", next(events));

        awa().setTag("grpc", "127.0.0.1:9000");
        assertEquals("TAGS_CHANGED {grpc=127.0.0.1:9000}", next(events));
        awaiting().until(() -> !awa().peers("grpc").isEmpty());
        assertEquals(own, awa().peers("grpc").get(0).name());

        awa().removeTag("grpc");
        assertEquals("TAGS_CHANGED {}", next(events));
        awaiting().until(() -> awa().peers("grpc").isEmpty());
        listener.close();

        assertThrows(IllegalArgumentException.class, () -> awa().setTag("a.b", "1"));
        assertThrows(IllegalArgumentException.class, () -> awa().setTag("lines", "1\n2"));
        assertThrows(IllegalArgumentException.class, () -> awa().setTag("long", "x".repeat(257)));
    }

    @Test
    void closedNodeRefusesHealthChecksAndPeerListeners() {
        Awa closed = awa();
        closeNode();

        assertThrows(IllegalStateException.class, () -> closed.healthCheck("late", () -> HealthResult.UP));
        assertThrows(IllegalStateException.class, () -> closed.addPeerListener(event -> {}));
    }

    @Test
    void leaderTaskRunsUntilItsLeadershipEnds() throws InterruptedException {
        BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        Leadership leadership = failover().leadership("import");
        leadership.whileLeader(token -> {
            tokens.add(token);
            try {
                new CountDownLatch(1).await();
            } finally {
                tokens.add(0L);
            }
        });
        long first = next(tokens);
        assertEquals(first, leadership.token().orElseThrow());
        assertEquals(leadership, failover().leadership("import"));
        assertTrue(failover().isLeader("import"));
        assertFalse(failover().isLeader("nobody"));
        awaiting().until(() -> failover().leaderOf("import").equals(Optional.of(name())));

        leadership.resign();
        assertEquals(0, next(tokens));
        assertTrue(next(tokens) > first);

        leadership.close();
        assertFalse(leadership.awaitLeadership(LIMIT));
        assertEquals(0, next(tokens));
        awaiting().until(() -> failover().leaderOf("import").isEmpty());
        assertThrows(IllegalStateException.class, () -> leadership.whileLeader(token -> {}));
    }

    @Test
    void leaderTaskThatEndsAfterAnotherInterruptionRunsAgain() {
        Map<String, LeaderTask> endings = Map.of(
                "interrupted-wait", token -> new CountDownLatch(1).await(),
                "interrupted-query",
                        token -> {
                            throw new IllegalStateException("expected by this test");
                        },
                "interrupted-loop", token -> {});
        endings.forEach((name, ending) -> {
            var starts = new AtomicInteger();
            try (Leadership leadership = failover().leadership(name)) {
                leadership.whileLeader(token -> {
                    if (starts.incrementAndGet() == 1) {
                        Thread.currentThread().interrupt();
                        ending.run(token);
                    }
                });
                awaiting().alias(name).until(() -> {
                    letLeasesRun(SECOND);
                    return starts.get() == 2;
                });
            }
        });
    }

    @Test
    void electionIsReportedToListenersAndInStatus() throws InterruptedException {
        BlockingQueue<Event> events = new LinkedBlockingQueue<>();
        BlockingQueue<String> changes = new LinkedBlockingQueue<>();
        AwaListener listener = event -> events.addAll(event.subject().equals("export") ? List.of(event) : List.of());
        awa().addListener(listener);
        try (Leadership leadership = failover().leadership("export")) {
            assertTrue(leadership.awaitLeadership(LIMIT));
            leadership.addListener((isLeader, token) -> changes.add(isLeader + " " + token));

            assertEquals("true " + leadership.token().orElseThrow(), next(changes));
            Event event = next(events);
            assertEquals(EventType.LEADERSHIP, event.type());
            assertEquals(name() + " acquired leadership \"export\"", event.message());
            assertEquals(name(), event.details().get("leader"));
            awaiting()
                    .until(() -> awa().status().leaderships().stream()
                            .anyMatch(status -> status.name().equals("export")
                                    && status.token().equals(leadership.token())
                                    && status.candidates().equals(List.of(name()))));
        }
        assertEquals("false 0", next(changes));
        awa().removeListener(listener);
    }

    @Test
    void jobRunsAtItsDueTimesAndReportsItsFailure() throws InterruptedException {
        BlockingQueue<Instant> runs = new LinkedBlockingQueue<>();
        Registration job = failover().schedule("nightly", Schedule.cron("0 2 * * *", ZoneOffset.UTC), due -> {
            runs.add(due);
            if (due.isAfter(Instant.parse("2030-05-03T00:00:00Z"))) {
                throw new IllegalStateException("expected by this test");
            }
        });

        advanceClock(Duration.ofDays(1));
        assertEquals(Instant.parse("2030-05-02T02:00:00Z"), next(runs));
        awaiting().until(() -> lastRuns().equals(List.of("nightly DONE ")));
        advanceClock(Duration.ofDays(1));
        assertEquals(Instant.parse("2030-05-03T02:00:00Z"), next(runs));
        awaiting()
                .until(() -> lastRuns()
                        .equals(List.of("nightly FAILED java.lang.IllegalStateException: expected by this test")));
        job.close();
    }

    @Test
    void jobRunsWithinItsInterceptorsAndWithTheClassLoaderOfItsRegistration() throws InterruptedException {
        BlockingQueue<Object> seen = new LinkedBlockingQueue<>();
        JobOptions options = JobOptions.DEFAULT
                .withInterceptor((name, run, task) -> {
                    seen.add(name);
                    task.run(run);
                })
                .withInterceptor((name, run, task) -> {
                    seen.add(run.attempt());
                    task.run(run);
                });
        Thread caller = Thread.currentThread();
        ClassLoader loader = new ClassLoader(caller.getContextClassLoader()) {};
        caller.setContextClassLoader(loader);
        Registration job = failover()
                .schedule(
                        "report:acme",
                        Schedule.every(Duration.ofDays(300)),
                        options,
                        run -> seen.add(Thread.currentThread().getContextClassLoader()));
        caller.setContextClassLoader(loader.getParent());

        awa().jobs().runNow("report:acme").orElseThrow();

        assertEquals(List.of("report:acme", 1, loader), List.of(next(seen), next(seen), next(seen)));
        job.close();
        awaiting().until(() -> awa().jobs().forget("report:acme").isDone());
    }

    @Test
    void runThatIsInterruptedByClosingItsRegistrationIsRecordedAsInterrupted() throws InterruptedException {
        BlockingQueue<Thread> threads = new LinkedBlockingQueue<>();
        Schedule yearly = Schedule.cron("@yearly", ZoneOffset.UTC);
        Registration job = failover().schedule("tenant", yearly, due -> {
            threads.add(Thread.currentThread());
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
            }
        });
        new Thread(() -> awa().jobs().runNow("tenant").orElseThrow()).start(); // the in-memory node waits for the run
        next(threads);

        job.close();

        awaitJob("tenant", status -> status.state() == JobState.UNREGISTERED);
        ScheduleStatus run = awa().status().schedules().stream()
                .filter(each -> each.name().equals("tenant"))
                .findAny()
                .orElseThrow();
        assertEquals(ScheduleStatus.RunState.FAILED, run.outcome());
        assertEquals(Optional.of("it was interrupted because its registration was closed"), run.message());
        Registration again = failover().schedule("tenant", yearly, due -> {});
        awaitJob(
                "tenant",
                status -> status.state() == JobState.WAITING
                        && status.lastSuccess().isEmpty());
        assertFalse(awa().status().failingJobs().contains("tenant"));
        again.close();
        awaiting().until(() -> awa().jobs().forget("tenant").isDone());
    }

    @Test
    void operatorRunsPausesAndForgetsJob() throws InterruptedException {
        BlockingQueue<Integer> attempts = new LinkedBlockingQueue<>();
        Registration job = failover()
                .schedule(
                        "export",
                        Schedule.cron("@yearly", ZoneOffset.UTC),
                        JobOptions.DEFAULT.withRetries(1, Duration.ZERO),
                        run -> {
                            attempts.add(run.attempt());
                            if (run.attempt() == 1) {
                                throw new IllegalStateException("expected by this test");
                            }
                        });
        awaitJob(
                "export",
                status -> status.state() == JobState.WAITING && status.next().isPresent());

        awa().jobs().runNow("export").orElseThrow();
        assertEquals(List.of(1, 2), List.of(next(attempts), next(attempts)));
        awaitJob("export", status -> status.lastSuccess().isPresent());
        awa().jobs().pause("export").orElseThrow();
        awaitJob("export", status -> status.state() == JobState.PAUSED);
        awa().jobs().resume("export").orElseThrow();
        assertTrue(awa().jobs().forget("export").isRefused(Refusal.INVALID));

        job.close();
        awaitJob("export", status -> status.state() == JobState.UNREGISTERED);
        awa().jobs().forget("export").orElseThrow();
        assertTrue(awa().jobs().pause("export").isRefused(Refusal.INVALID));
    }

    private void awaitJob(String name, Predicate<JobStatus> condition) {
        awaiting()
                .until(
                        () -> awa().status().jobs(),
                        jobs -> jobs.stream()
                                .filter(job -> job.name().equals(name))
                                .anyMatch(condition));
    }

    @Test
    void lockHasOneHolderAndIncreasingTokens() throws Exception {
        ClusterLock first = failover().tryLock("migration", HOUR).orElseThrow();
        long token = first.token();
        assertInstanceOf(LockAttempt.LockedElsewhere.class, failover().attemptLock("migration", HOUR));
        assertFalse(failover().tryRun("migration", HOUR, unused -> {}));
        assertTrue(first.extend(HOUR.multipliedBy(2)));
        assertEquals(token, first.token());
        assertEquals(
                List.of(token),
                awa().locks(LIMIT).stream()
                        .filter(lock -> lock.name().equals("migration"))
                        .map(LockStatus::token)
                        .toList());

        first.close();
        assertFalse(first.isHeld());
        assertFalse(first.extend(HOUR));
        ClusterLock second =
                failover().awaitLock("migration", HOUR, LIMIT).acquired().orElseThrow();
        assertTrue(second.token() > token);

        second.closeAfter(HOUR);
        assertFalse(second.isHeld());
        assertEquals(Optional.empty(), failover().tryLock("migration", HOUR));
    }

    @Test
    void taskKeepsItsLockBeyondItsTime() throws Exception {
        Duration time = Duration.ofSeconds(3);

        assertTrue(failover().tryRun("slow", time, token -> {
            assertTrue(failover().tryLock("timer", time).isPresent());
            letLeasesRun(time);
            assertTrue(failover().awaitLock("timer", SECOND, LIMIT).acquired().isPresent());
            assertInstanceOf(LockAttempt.LockedElsewhere.class, failover().attemptLock("slow", HOUR));
        }));
    }

    @Test
    void runAndTaskUnderLockAreInterruptedWithoutQuorum() throws Exception {
        BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        var interrupted = new CountDownLatch(2);
        LeaderTask work = token -> {
            tokens.add(token);
            try {
                interrupted.await();
            } catch (InterruptedException e) {
                interrupted.countDown();
            }
        };
        var locked = new FutureTask<>(() -> failover().tryRun("endless", Duration.ofSeconds(3), work));
        new Thread(locked).start();
        next(tokens);
        Registration job = failover()
                .schedule(
                        "endless",
                        Schedule.every(Duration.ofMinutes(1)),
                        JobOptions.DEFAULT.withLease(SECOND),
                        run -> work.run(run.token()));
        new Thread(() -> advanceClock(Duration.ofMinutes(1))).start(); // the in-memory node waits for the run
        long first = next(tokens);

        withoutQuorum(() -> {
            assertTrue(interrupted.await(LIMIT.toSeconds(), TimeUnit.SECONDS));
            return true;
        });

        assertInstanceOf(
                InterruptedException.class,
                assertThrows(ExecutionException.class, locked::get).getCause());
        advanceClock(Duration.ofMinutes(1));
        assertTrue(next(tokens) > first);
        job.close();
    }

    @Test
    void leasesAndLocksExpire() throws InterruptedException {
        BlockingQueue<KvChange> changes = new LinkedBlockingQueue<>();
        ClusterLock lock = failover().tryLock("forgotten", SECOND).orElseThrow();
        Outcome.Done done = write(new KvWrite.All(
                        List.of(new KvWrite.Set("expiry/key", ONE, KvWrite.NEW_LEASE), new KvWrite.Grant(SECOND))))
                .orElseThrow();
        KvWatch watch = store().watch("expiry/", done.number(), changes::add);

        letLeasesRun(SECOND);

        assertEquals("LEASE_EXPIRED expiry/key - by ", describe(next(changes)));
        assertTrue(write(new KvWrite.Renew(done.lease())).isRefused(Refusal.LEASE_GONE));
        assertInstanceOf(LockAttempt.Acquired.class, failover().awaitLock("forgotten", HOUR, LIMIT));
        assertFalse(lock.isHeld());
        watch.close();
    }

    @Test
    void conditionsDecideWrites() {
        String key = "conditions/key";
        assertEquals("KEY_MISSING", result(store().unset(key)));
        assertEquals("KEY_MISSING", result(store().setIf(key, Operator.of("<"), TEN, TWO)));
        assertEquals("KEY_MISSING", result(store().compareAndSet(key, Optional.of(ONE), TWO)));
        assertEquals("KEY_MISSING", result(store().compareAndSet(key, 7, TWO)));
        assertEquals("done", result(write(new KvWrite.RequireRevision(key, 0))));
        long revision =
                store().compareAndSet(key, Optional.empty(), ONE).orElseThrow().number();
        assertEquals(
                Optional.of(new KvEntry(key, ONE, revision, 0)),
                store().get(key).orElseThrow());

        assertEquals("ALREADY_SET " + revision, result(store().compareAndSet(key, Optional.empty(), ONE)));
        assertEquals("ALREADY_SET " + revision, result(store().setIf(key, Operator.of(">"), TEN, ONE)));
        assertEquals("NO_MATCH " + revision, result(store().compareAndSet(key, Optional.empty(), TWO)));
        assertEquals("NO_MATCH " + revision, result(store().compareAndSet(key, Optional.of(TEN), TWO)));
        assertEquals("NO_MATCH " + revision, result(store().compareAndSet(key, 0, TWO)));
        assertEquals("NO_MATCH " + revision, result(store().setIf(key, Operator.of(">"), TEN, TWO)));
        assertEquals("NO_MATCH " + revision, result(write(new KvWrite.UnsetAtRevision(key, revision + 1))));
        assertEquals("NO_MATCH " + revision, result(write(new KvWrite.RequireRevision(key, 0))));
        assertEquals("LEASE_GONE", result(write(new KvWrite.Set(key, TWO, Long.MAX_VALUE))));
        assertEquals("LEASE_GONE", result(write(new KvWrite.Set(key, TWO, KvWrite.NEW_LEASE))));

        assertEquals("done", result(store().compareAndSet(key, revision, ONE)));
        assertEquals("done", result(store().compareAndSet(key, Optional.of(ONE), TWO)));
        revision = store().setIf(key, Operator.of("<"), TEN, TEN).orElseThrow().number();
        assertEquals("done", result(write(new KvWrite.UnsetAtRevision(key, revision))));
        assertEquals(Optional.empty(), store().getText(key));
    }

    @Test
    void transactionIsAtomicAndCommandIsAppliedOnce() {
        var set = new KvWrite.Set("once/key", ONE, 0);
        assertEquals("KEY_MISSING", result(write(new KvWrite.All(List.of(set, new KvWrite.Unset("once/missing"))))));
        assertEquals(Optional.empty(), store().getText("once/key"));

        CommandId id = store().newCommandId();
        Outcome.Done first = store().write(id, set, LIMIT).orElseThrow();
        store().set("once/key", TWO).orElseThrow();
        Outcome.Done repeated = store().write(id, set, LIMIT).orElseThrow();

        assertEquals(List.of(false, true), List.of(first.already(), repeated.already()));
        assertEquals(first.number(), repeated.number());
        assertEquals("INVALID", result(store().write(new CommandId(UUID.randomUUID()), set, LIMIT)));
        assertEquals(Optional.of("2"), store().getText("once/key"));
    }

    @Test
    void watchAndHistoryReportChangesInOrder() throws InterruptedException {
        BlockingQueue<KvChange> changes = new LinkedBlockingQueue<>();
        long before = store().set("watched/old", ONE).orElseThrow().number();
        long lease = store().grant(HOUR).orElseThrow().lease();
        assertEquals(
                lease,
                write(new KvWrite.Set("watched/a", ONE, lease)).orElseThrow().lease());
        KvWatch watch = store().watch("watched/", before, changes::add);
        assertTrue(store().leases().contains(new KvLease(lease, HOUR, 1, "operator")));
        store().set("unwatched", ONE).orElseThrow();
        store().unset("watched/old").orElseThrow();
        long last = write(new KvWrite.Revoke(lease)).orElseThrow().number();

        List<KvChange> received = List.of(next(changes), next(changes), next(changes));
        assertEquals(
                List.of(
                        "SET watched/a 1 by operator",
                        "UNSET watched/old - by operator",
                        "LEASE_REVOKED watched/a - by operator"),
                received.stream().map(AwaContract::describe).toList());
        assertEquals(lease, received.get(2).lease());
        assertEquals(new KvChanges.Changes(last, received), store().changes("watched/", before, 3, LIMIT));
        awaiting().until(() -> watch.revision() >= last);
        watch.close();
    }

    @Test
    void listsDirectoriesInPages() {
        for (String key : List.of("tree/a", "tree/a-b", "tree/a/x", "tree/a/y/z", "tree/b", "trees")) {
            store().set(key, ONE).orElseThrow();
        }

        assertEquals(new KvListing(true, List.of("a", "a-b", "a/"), true), list("tree/", "", 3));
        assertEquals(new KvListing(true, List.of("b"), false), list("tree", "a/", 1));
        assertEquals(new KvListing(false, List.of(), false), list("tree/b", "", 1));
    }

    @Test
    void questionsReachHandlersOfOwnNode() throws InterruptedException {
        var echo = awa().requests().handle("echo", (from, question) -> (from + question[0]).getBytes(UTF_8));
        var failing = awa().requests().handle("failing", (from, question) -> {
            throw new IllegalStateException("no answer");
        });

        assertEquals(name() + 7, new String(((Answer.Given) ask("echo", name())).bytes(), UTF_8));
        assertEquals(new Answer.Refused(name(), "java.lang.IllegalStateException: no answer"), ask("failing", name()));
        assertEquals(new Answer.Missing("unknown"), ask("echo", "unknown"));
        echo.close();
        failing.close();
        assertInstanceOf(Answer.Refused.class, ask("echo", name()));
    }

    @Test
    void onlyLocalReadsWorkWithoutQuorum() throws Exception {
        BlockingQueue<String> quorum = new LinkedBlockingQueue<>();
        AwaListener listener = event -> quorum.addAll(
                Optional.ofNullable(event.details().get("quorum")).stream().toList());
        store().set("quorum/key", ONE).orElseThrow();
        try (Leadership leadership = failover().leadership("quorum")) {
            assertTrue(leadership.awaitLeadership(LIMIT));
            long token = leadership.token().orElseThrow();
            awa().addListener(listener);

            withoutQuorum(() -> {
                assertEquals("false", next(quorum));
                awaiting().until(() -> !leadership.isLeader());
                assertFalse(awa().status().quorum());
                assertFalse(failover().isLeader(leadership.name()));
                assertEquals(LocalState.Phase.RUNNING, awa().localState().phase());
                assertEquals(Severity.CRITICAL, awa().status().severity());
                assertEquals(Optional.empty(), failover().leaderOf("quorum"));
                // While a real node still knows a leader, it forwards writes, and their outcome is unknown.
                awaiting()
                        .until(() -> store().write(store().newCommandId(), new KvWrite.Unset("quorum/other"), BRIEFLY)
                                instanceof Outcome.NoQuorum);
                CommandId ofAnotherProcess = CommandId.madeAt(1);
                var unset = new KvWrite.Unset("quorum/other");
                assertInstanceOf(Outcome.Unknown.class, store().write(ofAnotherProcess, unset, BRIEFLY));
                assertInstanceOf(Reading.NoQuorum.class, store().get("quorum/key"));
                assertInstanceOf(LockAttempt.Unavailable.class, failover().attemptLock("quorum", HOUR));
                return store().get("quorum/key", Consistency.LOCAL, SECOND)
                        .orElseThrow()
                        .orElseThrow();
            });

            awaiting().until(() -> quorum.contains("true")); // a loss that lasts is reported a second time, as an alert
            assertTrue(leadership.awaitLeadership(LIMIT));
            assertTrue(leadership.token().orElseThrow() > token);
            assertEquals(Optional.of("1"), store().getText("quorum/key"));
        }
        awa().removeListener(listener);
    }

    @Test
    void closedNodeDoesNothing() throws InterruptedException {
        Awa closed = awa();
        Leadership leadership = failover().leadership("closed");
        assertTrue(leadership.awaitLeadership(LIMIT));

        closeNode();

        assertFalse(leadership.isLeader());
        assertEquals(LocalState.Phase.STOPPING, closed.localState().phase());
        assertInstanceOf(Outcome.NoLeader.class, closed.keyValue().set("closed", ONE));
        assertInstanceOf(Reading.NoLeader.class, closed.keyValue().get("closed"));
        assertThrows(IllegalStateException.class, () -> closed.failover().tryLock("closed", HOUR));
        assertThrows(IllegalStateException.class, () -> closed.keyValue().watch("", change -> {}));
    }

    @Test
    void rejectsInvalidArguments() {
        List<Executable> calls = List.of(
                () -> failover().leadership("-import"),
                () -> failover().leaderOf(".."),
                () -> failover().schedule("a b", Schedule.every(HOUR), due -> {}),
                () -> JobOptions.DEFAULT.withLease(Duration.ofMillis(999)),
                () -> JobOptions.DEFAULT.withLease(HOUR.plus(SECOND)),
                () -> failover().tryLock("short", Duration.ofMillis(999)),
                () -> store().get("a//b"),
                () -> store().get("key", Consistency.LINEAR, Duration.ZERO),
                () -> list("", "", 0),
                () -> store().watch("", -1, change -> {}),
                () -> store().changes("", 0, 1, HOUR),
                () -> ask(" ", name()));
        calls.forEach(call -> assertThrows(IllegalArgumentException.class, call));
    }

    private Failover failover() {
        return awa().failover();
    }

    private NodeInfo info() {
        return awa().status().nodes().stream()
                .filter(node -> node.name().equals(name()))
                .findFirst()
                .map(NodeStatus::info)
                .orElse(NodeInfo.UNKNOWN);
    }

    /** Waits for the state, the severity and the text of a health check. Without an expected result, waits for its removal. */
    private void awaitCheck(String check, String... expected) {
        awaiting()
                .untilAsserted(() -> assertEquals(
                        List.of(expected),
                        awa().status().sections().of(Section.HEALTH_CHECKS).stream()
                                .filter(row -> row.name().equals(check))
                                .map(row -> (row.state() + " " + row.severity() + " " + row.text()).strip())
                                .toList()));
    }

    private KeyValue store() {
        return awa().keyValue();
    }

    private String name() {
        return awa().status().viewer();
    }

    private Outcome write(KvWrite write) {
        return store().write(store().newCommandId(), write, LIMIT);
    }

    private KvListing list(String directory, String after, int limit) {
        return store().list(directory, after, limit, Consistency.LINEAR, LIMIT).orElseThrow();
    }

    private Answer ask(String topic, String node) throws InterruptedException {
        BlockingQueue<Answer> answers = new LinkedBlockingQueue<>();
        awa().requests().send(topic, List.of(node), new byte[] {7}, LIMIT, answers::add);
        return next(answers);
    }

    private List<String> lastRuns() {
        return awa().status().schedules().stream()
                .filter(run -> run.name().equals("nightly"))
                .map(AwaContract::describe)
                .toList();
    }

    private static String describe(ScheduleStatus run) {
        assertTrue(run.next().orElseThrow().isAfter(run.due()), run::toString);
        return run.name() + " " + run.outcome() + " " + run.message().orElse("");
    }

    private static String describe(KvChange change) {
        String value = change.value().map(KvValue::text).orElse("-");
        return change.cause() + " " + change.key() + " " + value + " by " + change.author();
    }

    private static String result(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused
                ? refused.reason() + (refused.revision() == 0 ? "" : " " + refused.revision())
                : outcome.word();
    }
}
