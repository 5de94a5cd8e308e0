package io.arewealive.core.node;

import io.arewealive.Awa;
import io.arewealive.AwaProvider;
import io.arewealive.StartException;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.config.Setting;
import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.node.api.StatusAssembler;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.ExtensionRules;
import io.arewealive.core.settings.Extensions;
import io.arewealive.core.settings.MissingModules;
import io.arewealive.core.settings.SharedSettings;
import io.arewealive.internal.show.FailureText;
import io.arewealive.part.Registration;
import io.arewealive.spi.ApplicationStart;
import io.arewealive.spi.EventReceiver;
import io.arewealive.spi.ExtensionContext;
import io.arewealive.spi.NodeExtension;
import io.arewealive.spi.ServerTls;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Opens and closes the management interfaces of a node. If an interface cannot be opened, an embedded node reports the
 * failure and continues, whereas the launcher may refuse to start. An embedded node keeps retrying if the cause may be
 * temporary, for example when the previous instance on the same host still holds the port.
 */
final class ManagementInterfaces implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(ManagementInterfaces.class);

    private final Map<NodeExtension, Context> contexts = new LinkedHashMap<>();
    private final Map<NodeExtension, AutoCloseable> opened = new LinkedHashMap<>();
    private final List<NodeExtension> pending = new ArrayList<>();
    private final StatusAssembler statusAssembler;
    private final Threads threads;
    private final DelayedInterfaces delayed;
    private List<ConfigProblem> missingModules = List.of();

    ManagementInterfaces(StatusAssembler statusAssembler, Threads threads, InstantSource clock) {
        this.statusAssembler = statusAssembler;
        this.threads = threads;
        this.delayed = new DelayedInterfaces(statusAssembler, threads, clock, this::retry);
    }

    private record Context(
            String interfaceName,
            Awa awa,
            AwaConfig config,
            AwaProvider.Plan plan,
            Optional<ServerTls> tls,
            StatusAssembler statusAssembler,
            Threads threads,
            BiFunction<String, EventReceiver, Registration> receivers)
            implements ExtensionContext {

        Context with(AwaConfig changed) {
            return new Context(interfaceName, awa, changed, plan, tls, statusAssembler, threads, receivers);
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
        public boolean isEmbedded() {
            return !plan.standalone();
        }

        @Override
        public Optional<Path> directory() {
            return config.place().directory();
        }

        @Override
        public void reportProblems(List<Problem> problems) {
            statusAssembler.setProblems(interfaceName, problems);
        }

        @Override
        public Registration deliverTo(String name, EventReceiver receiver) {
            return receivers.apply(name, receiver);
        }

        @Override
        public Thread thread(String name, Runnable work) {
            return threads.restarting(name, work);
        }
    }

    synchronized void open(
            Awa awa,
            AwaConfig config,
            AwaProvider.Plan plan,
            Optional<ServerTls> tls,
            BiFunction<String, EventReceiver, Registration> receivers) {
        for (NodeExtension extension : Extensions.load()) {
            var context = new Context(
                    Extensions.typeOf(extension), awa, config, plan, tls, statusAssembler, threads, receivers);
            contexts.put(extension, context);
            Optional<ApplicationStart> start = plan.resource(ApplicationStart.class);
            if (start.isPresent() && extension.canOpenLate()) {
                openInBackground(start.get(), extension);
            } else {
                openIfEnabled(extension);
            }
        }
    }

    /**
     * Opens an interface while the application starts. The thread that completes the startup waits for this object's
     * monitor, so the interface is open when the application reports that it is ready.
     */
    private void openInBackground(ApplicationStart start, NodeExtension extension) {
        pending.add(extension);
        Runnable open = () -> openIfPending(extension);
        threads.single("awa-open-" + threads.node(), open).start();
        var unused = start.completion().thenRun(threads.reportingFailures("the opening of " + extension.name(), open));
    }

    private synchronized void openIfPending(NodeExtension extension) {
        if (pending.remove(extension)) {
            openIfEnabled(extension);
        }
    }

    /**
     * Opens an interface if it is enabled and not open yet. The state is checked here, because the node may have been
     * closed or reconfigured since the call was scheduled.
     */
    private synchronized void openIfEnabled(NodeExtension extension) {
        Context context = contexts.get(extension);
        if (context != null && context.config().isEnabled(extension) && !opened.containsKey(extension)) {
            open(extension, context);
        }
    }

    private synchronized void retry(NodeExtension extension) {
        if (delayed.contains(extension)) {
            openIfEnabled(extension);
        }
    }

    /**
     * Reopens the interfaces whose settings have changed. An interface whose new settings are invalid continues with
     * its previous settings.
     */
    synchronized void reconfigure(SharedSettings shared, Map<String, String> cluster) {
        AwaConfig config = shared.apply(cluster);
        logMissingModules(config);
        List<String> problems = new ArrayList<>();
        shared.problems(cluster).forEach(problem -> problems.add(problem.toString()));
        contexts.replaceAll((extension, context) -> {
            if (settingsOf(extension, config).equals(settingsOf(extension, context.config()))) {
                return context;
            }
            List<ConfigProblem> invalid =
                    config.isEnabled(extension) ? new ExtensionRules(config).problemsOf(extension) : List.of();
            invalid.forEach(problem -> problems.add(problem.toString()));
            return invalid.isEmpty() ? reopen(extension, context, context.with(config), problems) : context;
        });
        statusAssembler.setProblems(
                SharedSettings.class.getName(),
                problems.stream()
                        .map(problem -> new Problem(
                                ProblemCode.SETTINGS_NOT_APPLIED,
                                Severity.WARNING,
                                threads.node(),
                                "settings of the cluster are not in effect on this node: " + problem,
                                "complete or correct them with "
                                        + statusAssembler.wording().name(Remedies.changeSettings())))
                        .toList());
    }

    /**
     * Logs a warning for each interface that the cluster-wide settings enable but whose module is missing on this node.
     * The status does not report this as a problem, because a cluster may want SNMP on its standalone servers only.
     */
    private void logMissingModules(AwaConfig config) {
        List<ConfigProblem> missing = MissingModules.enabledByCluster(config);
        if (!missing.equals(missingModules)) {
            missing.forEach(warning -> LOG.warn("node={} configuration: {}", threads.node(), warning));
            missingModules = missing;
        }
    }

    private static Map<String, Optional<String>> settingsOf(NodeExtension extension, AwaConfig config) {
        return config.settings().stream()
                .map(Setting::key)
                .filter(key -> key.startsWith("awa." + extension.name() + "."))
                .collect(Collectors.toMap(key -> key, config::setting));
    }

    /**
     * Reopens an interface with the context {@code next}. If that fails, reopens the interface with the context
     * {@code previous}. Returns the context that is in effect afterward.
     */
    private Context reopen(NodeExtension extension, Context previous, Context next, List<String> problems) {
        for (Context context : List.of(next, previous)) {
            close(extension);
            delayed.remove(extension);
            statusAssembler.setProblems(Extensions.typeOf(extension), List.of());
            try {
                if (context.config().isEnabled(extension)) {
                    openOrDelay(extension, context);
                }
                return context;
            } catch (RuntimeException | LinkageError e) {
                LOG.warn("the management interface {} cannot be opened", extension.name(), e);
                problems.add(extension.name() + " cannot be opened: " + FailureText.of(e));
            }
        }
        return previous;
    }

    /**
     * Opens a management interface. In the launcher, a {@link StartException} or {@link ConfigException} aborts
     * startup. All other failures are reported in the status.
     */
    synchronized void open(NodeExtension extension, ExtensionContext context) {
        try {
            openOrDelay(extension, context);
        } catch (StartException | ConfigException e) {
            if (!context.isEmbedded()) {
                closeAll();
                throw e;
            }
            LOG.error(
                    "the management interface {} cannot be opened and is skipped: {}",
                    extension.name(),
                    e.getMessage());
            skip(extension, String.valueOf(e.getMessage()), "correct this");
        } catch (RuntimeException | LinkageError | ServiceConfigurationError e) {
            LOG.error("the management interface {} cannot be opened and is skipped", extension.name(), e);
            skip(
                    extension,
                    e.toString(),
                    "see the log for the cause, correct awa." + extension.name() + ".* or the class path");
        }
    }

    private void openOrDelay(NodeExtension extension, ExtensionContext context) {
        try {
            opened.put(extension, extension.open(context));
            delayed.remove(extension);
        } catch (StartException e) {
            if (!context.isEmbedded() || !DelayedInterfaces.canPass(e)) {
                throw e;
            }
            delayed.add(extension, e);
        }
    }

    private void skip(NodeExtension extension, String cause, String remedy) {
        delayed.remove(extension);
        statusAssembler.setProblems(
                Extensions.typeOf(extension),
                List.of(new Problem(
                        ProblemCode.INTERFACE_FAILED,
                        Severity.WARNING,
                        extension.name(),
                        "this management interface cannot be opened and is skipped: " + cause,
                        remedy + ", and restart this node; to disable the interface, set awa." + extension.name()
                                + ".enabled=false")));
    }

    /** Closes the interfaces that do not stay open while the node stops. */
    synchronized void closeBeforeStop() {
        contexts.clear(); // nothing is reopened from now on
        delayed.close();
        closeInReverseOrder(extension -> !extension.staysOpenWhileStopping());
    }

    @Override
    public void close() {
        closeAll();
        delayed.awaitEnd(); // outside the lock, which the retry thread may be waiting for
    }

    private synchronized void closeAll() {
        closeBeforeStop();
        closeInReverseOrder(extension -> true);
    }

    private void closeInReverseOrder(Predicate<NodeExtension> selected) {
        List<NodeExtension> extensions = new ArrayList<>(opened.keySet());
        Collections.reverse(extensions);
        extensions.stream().filter(selected).forEach(this::close);
    }

    private void close(NodeExtension extension) {
        try {
            AutoCloseable open = opened.remove(extension);
            if (open != null) {
                open.close();
            }
        } catch (Exception e) {
            LOG.warn("closing a management interface failed: {}", e.toString());
        }
    }
}
