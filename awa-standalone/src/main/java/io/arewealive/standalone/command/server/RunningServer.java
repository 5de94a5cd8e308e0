package io.arewealive.standalone.command.server;

import io.arewealive.Awa;
import io.arewealive.StartException;
import io.arewealive.config.Setting;
import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.Units;
import io.arewealive.core.settings.types.Loopback;
import io.arewealive.event.EventStream;
import io.arewealive.internal.text.StatusTable;
import io.arewealive.jmx.bean.Beans;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.control.ControlServer;
import io.arewealive.standalone.logging.ServerErr;
import io.arewealive.standalone.logging.StderrLog;
import io.arewealive.standalone.system.StartMarker;
import io.arewealive.standalone.system.SystemdNotifier;
import io.arewealive.standalone.text.CommandPlace;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;

/**
 * Runs a server whose node has started: opens the control port for commands, prints messages for the operator, and
 * stops the node.
 */
final class RunningServer {

    private static final String MEMORY = "memory";

    /**
     * How long to wait until the server has joined and knows its port. If joining takes longer, the configured port is
     * announced.
     */
    private static final Duration JOIN_TIMEOUT = Duration.ofMillis(500);

    /** How long to wait for a first node, which checks for an existing cluster before it bootstraps a new one. */
    private static final Duration BOOTSTRAP_TIMEOUT = Duration.ofSeconds(3);

    /**
     * Under systemd, how long to wait for the server to join and catch up. After this time, the server reports that it
     * is ready even without a quorum, so that the boot continues.
     */
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(10);

    /** How often {@link #maintain} runs; well below the {@code WatchdogSec} of the systemd unit. */
    private static final Duration MAINTENANCE_INTERVAL = Duration.ofSeconds(10);

    private static final Duration NODES_TIMEOUT = Duration.ofHours(1);

    private final ServerErr stderr;
    private final Awa awa;
    private final SystemdNotifier systemd;
    private final Map<String, String> settings;
    private final Threads threads;
    private boolean hasJoined;

    RunningServer(ServerErr stderr, Awa awa, SystemdNotifier systemd) {
        this.systemd = systemd;
        this.stderr = stderr;
        this.awa = awa;
        this.settings = awa.settings().effective().stream().collect(Collectors.toMap(Setting::key, Setting::value));
        this.threads = new Threads(setting("awa.node.name"), System::nanoTime);
    }

    /** Runs until a stop is requested or the cluster rejects the node, and returns the exit code. */
    int runUntil(StopTrigger stop, boolean isInteractive) throws InterruptedException {
        StderrLog.level(setting("awa.log.level"));
        Optional<ControlServer> control = Optional.empty();
        threads.start();
        MemoryTrimmer trimmer = MemoryTrimmer.begin(threads, this::suspectTimeout);
        try (awa) {
            if (stop.isRequested()) {
                return Exit.DONE;
            }
            control = control();
            stopWhenRejected(stop);
            awaitJoined(stop);
            if (awa.refusal().isEmpty()) {
                announce();
                if (isInteractive) {
                    threads.single("awa-first-status", this::showNodesWhenJoined)
                            .start();
                }
                systemd.ready();
            }
            stop.await(MAINTENANCE_INTERVAL, this::maintain);
            if (awa.refusal().isPresent()) {
                stderr.say("awa: node " + setting("awa.node.name") + " is exiting because the cluster refuses it: "
                        + CommandPlace.addTo(awa.refusal().get(), "another server"));
                return StartException.Reason.REFUSED.exitCode();
            }
            PackageMoves moving = PackageMoves.of(awa);
            stop.extendTimeout(moving.maxDuration());
            stderr.say("awa: node " + setting("awa.node.name") + " stops" + moving);
            return Exit.DONE;
        } finally {
            control.ifPresent(ControlServer::close);
            transferToOwner();
            trimmer.close();
            threads.close();
            stderr.close();
            stop.done(); // do not wait for other threads: a thread that still writes to stderr may block forever
        }
    }

    /** Reads the current value, because the cluster can change this setting after the startup. */
    private Duration suspectTimeout() {
        return awa.settings().effective().stream()
                .filter(setting -> setting.key().equals("awa.liveness.suspect"))
                .map(setting -> Units.duration(setting.value()))
                .findFirst()
                .orElseThrow();
    }

    private void maintain() {
        transferToOwner();
        LocalState state = awa.localState();
        if (state.isAlive()) {
            systemd.alive();
        }
        if (!hasJoined && state.phase() == LocalState.Phase.RUNNING) {
            hasJoined = true;
            state.dataDirectory().ifPresent(RunningServer::deleteStartMarkers);
        }
    }

    private static void deleteStartMarkers(Path data) {
        try {
            StartMarker.deleteAll(data);
        } catch (IOException e) {
            // Leftover start markers are harmless: they have no effect in a directory that belongs to a cluster.
        }
    }

    /**
     * Gives the files that root owns in the data directory to the directory's owner. Otherwise a server that was
     * started as root by mistake would leave files that lock out the server's user. This method runs at shutdown, and
     * also periodically in case the process does not exit cleanly.
     */
    private void transferToOwner() {
        if (!setting("awa.data").equals(MEMORY)) {
            try {
                Ownership.transferToOwner(directory());
            } catch (IOException e) {
                stderr.say("awa: " + directory() + " contains files owned by root, which the directory's owner might"
                        + " not be able to read: " + e);
            }
        }
    }

    /** Stops the server when the cluster rejects the node, so that the service manager notices. */
    private void stopWhenRejected(StopTrigger stop) {
        awa.addListener(
                event -> {
                    if (awa.refusal().isPresent()) {
                        stop.requestStop();
                    }
                },
                Set.of(EventStream.LOCAL));
        if (awa.refusal().isPresent()) {
            stop.requestStop();
        }
    }

    private Optional<ControlServer> control() {
        if (setting("awa.data").equals(MEMORY)) {
            stderr.say("awa: awa.data=memory, so commands cannot find this server");
            return Optional.empty();
        }
        Path data = directory();
        try {
            return Optional.of(ControlServer.open(data, beans(), Map.of("name", setting("awa.node.name"))));
        } catch (IOException | RuntimeException e) {
            stderr.say(
                    "awa: commands cannot reach this server: cannot open the control port in " + data + " (" + e + ")");
            return Optional.empty();
        }
    }

    /**
     * Returns the MBean server for the control port. This is the platform MBean server, which contains AWA's MBeans, or
     * a private MBean server if {@code awa.jmx.enabled} is false.
     */
    private MBeanServer beans() {
        if (!setting("awa.jmx.enabled").equals("false")) {
            return ManagementFactory.getPlatformMBeanServer();
        }
        MBeanServer own = MBeanServerFactory.newMBeanServer();
        Beans.open(awa, own, Beans.MAX_NODE_BEANS, work -> threads.restarting("awa-jmx-" + threads.node(), work));
        return own;
    }

    private void awaitJoined(StopTrigger stop) throws InterruptedException {
        Duration usual = setting("awa.first").equals("true") ? BOOTSTRAP_TIMEOUT : JOIN_TIMEOUT;
        Duration longest = systemd.isEnabled() ? READY_TIMEOUT : usual;
        long end = System.nanoTime() + longest.toNanos();
        while (!awa.awaitJoined(JOIN_TIMEOUT.dividedBy(10)) && !stop.isRequested() && System.nanoTime() - end < 0) {
            // Keep waiting. If the cluster rejects the node, a stop is requested, which also ends the loop.
        }
    }

    private void announce() {
        Optional<NodeStatus> self = awa.status().nodes().stream()
                .filter(node -> node.id().equals(awa.id()))
                .findFirst();
        String host = self.map(NodeStatus::host).orElse(setting("awa.node.host"));
        String port = self.map(node -> Integer.toString(node.port())).orElse(setting("awa.node.port"));
        boolean isUnreachable = Loopback.is(setting("awa.bind")) && !Loopback.is(host);
        stderr.say("awa: node " + setting("awa.node.name") + " of cluster " + setting("awa.cluster") + " serves at "
                + address(isUnreachable ? setting("awa.bind") : host, port)
                + ", data in " + dataDescription() + ", process "
                + ProcessHandle.current().pid());
        if (isUnreachable) {
            stderr.say("awa: other hosts cannot reach it at " + address(host, port) + ". To allow that, "
                    + stepsToOtherHosts());
        }
    }

    /**
     * Returns instructions for the operator on how to make this server reachable from other hosts.
     *
     * <p>If this server joins another server, the operator is told to run {@code awa init} on the first server, not
     * here. Running {@code awa init} here would create keys for a separate cluster.
     */
    private String stepsToOtherHosts() {
        if (!setting("awa.security.keystore").isEmpty()) {
            return "set awa.bind to an address of this machine";
        }
        return setting("awa.join").isEmpty()
                ? "run \"awa init\" here, and restart this server. Then run \"awa join-token create\" here, and run"
                        + " the printed \"awa join\" command on each other host"
                : "run \"awa init\" on the first server, and restart that server. Then run \"awa join-token create\""
                        + " there, and run the printed \"awa join\" command here";
    }

    /** Waits until this server has joined, and then shows the cluster's nodes to the operator at the terminal. */
    private void showNodesWhenJoined() {
        try {
            if (awa.awaitJoined(NODES_TIMEOUT)) {
                StatusTable.lines(awa.refreshStatus(JOIN_TIMEOUT), false, false).forEach(stderr::say);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String dataDescription() {
        String data = setting("awa.data");
        return data.equals(MEMORY) ? data : directory().toString();
    }

    private Path directory() {
        return Path.of(setting("awa.data")).toAbsolutePath().normalize();
    }

    private static String address(String host, String port) {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }

    private String setting(String key) {
        return settings.getOrDefault(key, "");
    }
}
