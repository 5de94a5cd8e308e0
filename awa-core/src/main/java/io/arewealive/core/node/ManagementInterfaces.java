package io.arewealive.core.node;

import io.arewealive.Awa;
import io.arewealive.AwaProvider;
import io.arewealive.StartException;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.FaceRules;
import io.arewealive.core.settings.SharedSettings;
import io.arewealive.face.Face;
import io.arewealive.face.FaceContext;
import io.arewealive.face.ServerTls;
import io.arewealive.show.FailureText;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Opens and closes the management interfaces of a node. One that cannot be opened is reported and skipped, and the node continues. */
final class ManagementInterfaces implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(ManagementInterfaces.class);

    private final Map<Face, Context> contexts = new LinkedHashMap<>();
    private final Map<Face, AutoCloseable> opened = new LinkedHashMap<>();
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

        Context with(AwaConfig changed) {
            return new Context(interfaceName, awa, changed, plan, tls, statusAssembler, threads);
        }

        @Override
        public List<Setting> effective() {
            return config.settings();
        }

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
        @Deprecated
        public void tell(List<Problem> problems) {
            statusAssembler.setProblems(interfaceName, problems);
        }

        @Override
        public Thread thread(String name, Runnable work) {
            return threads.restarting(name, work);
        }
    }

    synchronized void open(Awa awa, AwaConfig config, AwaProvider.Plan plan, Optional<ServerTls> tls) {
        for (Face face : ServiceLoader.load(Face.class, ManagementInterfaces.class.getClassLoader())) {
            var context = new Context(nameOf(face), awa, config, plan, tls, statusAssembler, threads);
            contexts.put(face, context);
            if (config.isEnabled(face)) {
                open(face, context);
            }
        }
    }

    /** Reopens the interfaces whose settings have changed. One whose new settings are invalid continues with its previous ones. */
    synchronized void reconfigure(SharedSettings shared, Map<String, String> cluster) {
        AwaConfig config = shared.apply(cluster);
        List<String> problems = new ArrayList<>();
        shared.problems(cluster).forEach(problem -> problems.add(problem.toString()));
        contexts.replaceAll((face, context) -> {
            if (settingsOf(face, config).equals(settingsOf(face, context.config()))) {
                return context;
            }
            List<ConfigProblem> invalid = config.isEnabled(face) ? face.check(new FaceRules(config)) : List.of();
            invalid.forEach(problem -> problems.add(problem.toString()));
            return invalid.isEmpty() ? reopen(face, context, context.with(config), problems) : context;
        });
        statusAssembler.setProblems(
                SharedSettings.class.getName(),
                problems.stream()
                        .map(problem -> new Problem(
                                Severity.WARNING,
                                threads.node(),
                                "settings of the cluster are not in effect on this node: " + problem,
                                "complete or correct them with awa config set"))
                        .toList());
    }

    private static Map<String, Optional<String>> settingsOf(Face face, AwaConfig config) {
        return config.settings().stream()
                .map(Setting::key)
                .filter(key -> key.startsWith("awa." + face.name() + "."))
                .collect(Collectors.toMap(key -> key, config::setting));
    }

    /** Returns the context with which the interface is open afterwards. */
    private Context reopen(Face face, Context previous, Context next, List<String> problems) {
        for (Context context : List.of(next, previous)) {
            close(face);
            statusAssembler.setProblems(nameOf(face), List.of());
            try {
                if (context.config().isEnabled(face)) {
                    opened.put(face, face.open(context));
                }
                return context;
            } catch (RuntimeException e) {
                LOG.warn("the management interface {} cannot be opened", face.name(), e);
                problems.add(face.name() + " cannot be opened: " + FailureText.of(e));
            }
        }
        return previous;
    }

    /**
     * Opens a management interface. A {@link StartException} or {@link ConfigException} prevents the start of the node; other failures are
     * reported in the status.
     */
    synchronized void open(Face face, FaceContext context) {
        try {
            opened.put(face, face.open(context));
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
    synchronized void closeBeforeStop() {
        contexts.clear(); // nothing is reopened from now on
        closeInReverseOrder(face -> !face.staysOpenWhileStopping());
    }

    @Override
    public synchronized void close() {
        closeBeforeStop();
        closeInReverseOrder(face -> true);
    }

    private void closeInReverseOrder(Predicate<Face> selected) {
        List<Face> faces = new ArrayList<>(opened.keySet());
        Collections.reverse(faces);
        faces.stream().filter(selected).forEach(this::close);
    }

    private void close(Face face) {
        try {
            AutoCloseable open = opened.remove(face);
            if (open != null) {
                open.close();
            }
        } catch (Exception e) {
            LOG.warn("closing a management interface failed: {}", e.toString());
        }
    }
}
