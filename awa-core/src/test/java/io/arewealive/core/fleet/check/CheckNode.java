package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.arewealive.ask.Answer;
import io.arewealive.ask.RequestHandler;
import io.arewealive.ask.Requests;
import io.arewealive.check.CheckResult;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.probe.ProbeContext;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramRunner;
import io.arewealive.core.scenario.Scenario;
import io.arewealive.core.settings.ExecSettings;
import io.arewealive.part.Registration;
import java.io.IOException;
import java.nio.file.Path;
import java.security.PublicKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** The real service of checks on the first node of a {@link Scenario}, with real programs. Its requests reach only itself. */
final class CheckNode implements Requests, AutoCloseable {

    final Threads threads = new Threads("n1", System::nanoTime);
    final CheckService service;

    private final ProgramRunner programs = new ProgramRunner(threads, System::nanoTime);
    private final Map<String, RequestHandler> handlers = new ConcurrentHashMap<>();

    CheckNode(Scenario cluster, Path directory, ExecSettings settings, List<PublicKey> keys) throws IOException {
        this(cluster, directory, settings, keys, new CheckPasswords(Optional.empty(), false));
    }

    CheckNode(Scenario cluster, Path directory, ExecSettings settings, List<PublicKey> keys, CheckPasswords passwords)
            throws IOException {
        ControllerContext virtual = cluster.n1.context();
        NodeSnapshot snapshot = virtual.snapshot().get();
        var context = new ControllerContext(
                1,
                () -> snapshot,
                virtual.records(),
                (id, command, timeout, then) -> {},
                Optional.empty(),
                System::nanoTime,
                virtual.wall());
        var probes = new ProbeContext(
                new NodeExec(threads, settings, programs, InstantSource.system()),
                new ProbeContext.AccessibleFiles(List.of(directory), 1 << 20),
                snapshot::status);
        service = new CheckService(
                threads,
                new CheckService.Rules(
                        "shop", settings, () -> keys, 3, Optional.of(directory.resolve("ledger")), passwords),
                new ProbeTypes(),
                probes,
                this,
                context);
    }

    /** Passes a request to this node as another one would, and returns the result of its only check. */
    CheckResult receive(CheckBatch batch) throws Exception {
        var result = new CompletableFuture<byte[]>();
        handle(CheckReceiver.RESULTS, (from, bytes) -> {
            result.complete(bytes);
            return new byte[0];
        });
        handlers.get(CheckDistributor.TOPIC).handle("n3", batch.write());
        return CheckResults.read(result.get(1, TimeUnit.MINUTES))
                .orElseThrow()
                .found()
                .orElseThrow()
                .get(0);
    }

    @Override
    public Registration handle(String topic, RequestHandler handler) {
        handlers.put(topic, handler);
        return () -> handlers.remove(topic);
    }

    @Override
    public void send(
            String topic, Collection<String> nodes, byte[] request, Duration timeout, Consumer<Answer> listener) {
        listener.accept(new Answer.Given(
                "n1", assertDoesNotThrow(() -> handlers.get(topic).handle("n1", request))));
    }

    @Override
    public List<String> online() {
        return List.of("n1");
    }

    @Override
    public void close() {
        service.close();
        programs.close();
        threads.close();
    }
}
