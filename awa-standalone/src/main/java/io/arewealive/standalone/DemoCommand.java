package io.arewealive.standalone;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.internal.text.StatusTable;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Printing;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.demo.DemoCluster;
import io.arewealive.standalone.demo.DemoException;
import io.arewealive.standalone.demo.DemoTask;
import io.arewealive.standalone.demo.DemoTask.Report;
import io.arewealive.standalone.demo.LaunchCommand;
import io.arewealive.standalone.system.CommandText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Demonstrates AWA with three real servers on this machine. */
@Command(
        name = "demo",
        description = "Start three servers on this machine that share a task, and show their status.",
        footer = {
            "",
            "On a terminal, the demo runs until you press Ctrl-C. With --once, or without a terminal,"
                    + " the demo kills the server that runs the task, shows another server taking over, and"
                    + " restarts the killed server. The demo deletes all its files when it exits."
        })
final class DemoCommand implements Callable<Integer> {

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration DETECTION_TIMEOUT = Duration.ofSeconds(20);
    private static final int SERVER_COUNT = 3;
    private static final long FOLLOW_MILLIS = 200;
    private static final String DEMO_TASK = "--demo-task";
    private static final String KILL = OperatingSystem.isWindows() ? "taskkill /f /pid " : "kill -9 ";

    private final Shell shell;

    @Mixin
    private Printing printing = new Printing();

    @Option(names = "--once", description = "Run the demo once and exit.")
    private boolean once;

    DemoCommand(Shell shell) {
        this.shell = shell;
    }

    @Override
    public Integer call() throws InterruptedException {
        DemoCluster cluster =
                DemoCluster.create(shell.servers(), LaunchCommand.likeThisProcess(Main.class), SERVER_COUNT);
        var interrupted = new AtomicBoolean();
        Thread cleanUp = Threads.helper("awa-demo-end", () -> {
            interrupted.set(true);
            cluster.close();
        });
        Runtime.getRuntime().addShutdownHook(cleanUp);
        try (cluster) {
            startAll(cluster);
            if (once || !shell.terminal().canPrompt() || !shell.terminal().isOutputTerminal()) {
                killAndRestart(cluster);
            } else {
                awaitInterrupt(cluster);
            }
            return Exit.DONE;
        } catch (DemoException e) {
            if (interrupted.get()) {
                return Exit.INTERRUPTED;
            }
            throw new CommandFailed(Exit.FAILED, "the demo failed: " + e.getMessage());
        }
    }

    private void startAll(DemoCluster cluster) throws InterruptedException {
        List<String> names = cluster.names();
        String first = names.get(0);
        shell.say("Starting three servers on this machine: " + String.join(", ", names) + " ...");
        cluster.start(first, "--first");
        cluster.await(first, "the startup of " + first, START_TIMEOUT, status -> isOnline(status, first));
        // Only the other servers become candidates for the demo task. The demo kills the server that runs the task, so
        // the first server survives and its status page stays available.
        for (String name : names.subList(1, names.size())) {
            cluster.start(
                    name,
                    "--join",
                    cluster.address(first),
                    DEMO_TASK,
                    cluster.task().file().toString());
        }
        show(cluster.await(first, "three voters and two candidates for the task", START_TIMEOUT, DemoCommand::isReady));
        shell.say("Status page, while the demo runs: " + cluster.statusPage());
    }

    private Report announceTask(DemoCluster cluster) throws InterruptedException {
        Report report = cluster.awaitReport(START_TIMEOUT, any -> true);
        shell.say("");
        shell.say(report.node() + " runs the task, which writes a report every second. The last one is number "
                + report.number() + ".");
        return report;
    }

    private void killAndRestart(DemoCluster cluster) throws InterruptedException {
        String viewer = cluster.names().get(0);
        String victim = announceTask(cluster).node();
        shell.say(KILL + cluster.pid(victim) + ", the process of " + victim + " ...");
        long killed = System.nanoTime();
        cluster.kill(victim);
        Report next =
                cluster.awaitReport(DETECTION_TIMEOUT, report -> !report.node().equals(victim));
        shell.say(continues(next) + ", " + seconds(killed) + " s after the kill.");
        shell.say("");
        show(cluster.await(
                viewer,
                victim + " shown Offline",
                DETECTION_TIMEOUT,
                status -> state(status, victim) == NodeState.OFFLINE));
        shell.say("");
        shell.say("Starting " + victim + " again ...");
        long restarted = System.nanoTime();
        cluster.start(victim, DEMO_TASK, cluster.task().file().toString());
        show(cluster.await(viewer, "all three online again", START_TIMEOUT, DemoCommand::isReady));
        shell.say("Back within " + seconds(restarted) + " s.");
    }

    private void awaitInterrupt(DemoCluster cluster) throws InterruptedException {
        String first = cluster.names().get(0);
        String holder = announceTask(cluster).node();
        shell.say("Try in another terminal:");
        shell.say("  awa status --watch --data " + CommandText.argument(cluster.data(first)));
        shell.say("  " + KILL + cluster.pid(holder) + "      (the process of " + holder + ")");
        shell.say("  jconsole " + cluster.pid(first) + "     (MBeans, io.arewealive, Health)");
        shell.say("  " + cluster.snmpwalk());
        shell.say("Ctrl-C stops the demo and removes all its files.");
        while (true) {
            Thread.sleep(FOLLOW_MILLIS);
            Optional<Report> last = cluster.task().last();
            if (last.isPresent() && !last.get().node().equals(holder)) {
                holder = last.get().node();
                shell.say(continues(last.get()) + ".");
            }
        }
    }

    private static String continues(Report report) {
        return report.node() + " continues the task with report " + report.number();
    }

    private void show(ClusterStatus status) {
        shell.print(StatusTable.lines(status, false, printing.usesColors(shell.terminal())));
    }

    /**
     * Returns true if the cluster would survive the loss of any server, and the task would survive the loss of its
     * leader.
     */
    private static boolean isReady(ClusterStatus status) {
        return status.voters().size() == SERVER_COUNT
                && status.sections().of(Section.LEADERSHIPS).stream()
                        .anyMatch(each -> each.name().equals(DemoTask.NAME)
                                && each.leader().isPresent()
                                && each.candidates().size() == SERVER_COUNT - 1)
                && status.summary().online() == SERVER_COUNT
                && status.summary().total() == SERVER_COUNT
                && status.quorum()
                && status.nodes().stream().allMatch(node -> node.lag().orElse(0) == 0);
    }

    private static boolean isOnline(ClusterStatus status, String name) {
        return state(status, name) == NodeState.ONLINE;
    }

    private static NodeState state(ClusterStatus status, String name) {
        return status.nodes().stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .map(node -> node.state())
                .orElse(NodeState.UNKNOWN);
    }

    private static String seconds(long sinceNanos) {
        return String.format(java.util.Locale.ROOT, "%.2f", (System.nanoTime() - sinceNanos) / 1e9);
    }
}
