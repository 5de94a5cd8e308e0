package io.arewealive.core.node;

import io.arewealive.Awa;
import io.arewealive.AwaProvider;
import io.arewealive.StartException;
import io.arewealive.config.ConfigException;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.face.Face;
import io.arewealive.face.FaceContext;
import io.arewealive.face.ServerTls;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;

/** Opens and closes the management interfaces of a node. One that cannot be opened is reported and skipped, and the node continues. */
final class ManagementInterfaces implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(ManagementInterfaces.class);

    private final Deque<AutoCloseable> openUntilStop = new ArrayDeque<>();
    private final Deque<AutoCloseable> openWhileStopping = new ArrayDeque<>();
    private final StatusAssembler statusAssembler;
    private final Threads threads;

    ManagementInterfaces(StatusAssembler statusAssembler, Threads threads) {
        this.statusAssembler = statusAssembler;
        this.threads = threads;
    }

    private record Context(
            String interfaceName,
            Awa awa,
            AwaConfig config,
            AwaProvider.Plan plan,
            Optional<ServerTls> tls,
            StatusAssembler statusAssembler,
            Threads threads)
            implements FaceContext {

        @Override
        public Optional<String> setting(String key) {
            return config.setting(key);
        }

        @Override
        public <T> Optional<T> resource(Class<T> type) {
            return plan.resource(type);
        }

        @Override
        public Optional<Path> directory() {
            return config.place().directory();
        }

        @Override
        public void tell(List<Problem> problems) {
            statusAssembler.setProblems(interfaceName, problems);
        }

        @Override
        public Thread thread(String name, Runnable work) {
            return threads.restarting(name, work);
        }
    }

    void open(Awa awa, AwaConfig config, AwaProvider.Plan plan, Optional<ServerTls> tls) {
        for (Face face : ServiceLoader.load(Face.class, ManagementInterfaces.class.getClassLoader())) {
            if (config.isEnabled(face)) {
                open(face, new Context(nameOf(face), awa, config, plan, tls, statusAssembler, threads));
            }
        }
    }

    /**
     * Opens a management interface. A {@link StartException} or {@link ConfigException} prevents the start of the node; other failures are
     * reported in the status.
     */
    void open(Face face, FaceContext context) {
        try {
            (face.staysOpenWhileStopping() ? openWhileStopping : openUntilStop).push(face.open(context));
        } catch (StartException | ConfigException e) {
            close();
            throw e;
        } catch (RuntimeException | LinkageError e) {
            LOG.error("the management interface {} cannot be opened and is skipped", face.name(), e);
            statusAssembler.setProblems(
                    nameOf(face),
                    List.of(new Problem(
                            Severity.WARNING,
                            face.name(),
                            "this management interface cannot be opened and is skipped: " + e,
                            "see the log for the cause, correct awa." + face.name()
                                    + ".* or the class path, and restart this node; to disable the interface, set awa."
                                    + face.name()
                                    + ".enabled=false")));
        }
    }

    /** Returns a unique name: the launcher's JMX port and the MBeans are both called jmx, but report their own problems. */
    private static String nameOf(Face face) {
        return face.getClass().getName();
    }

    /** Closes the interfaces that do not stay open while the node stops. */
    void closeBeforeStop() {
        closeAll(openUntilStop);
    }

    @Override
    public void close() {
        closeAll(openUntilStop);
        closeAll(openWhileStopping);
    }

    private static void closeAll(Deque<AutoCloseable> open) {
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Exception e) {
                LOG.warn("closing a management interface failed: {}", e.toString());
            }
        }
    }
}
