package io.arewealive.core.simulation;

import static io.arewealive.core.simulation.Simulation.MILLI;
import static io.arewealive.core.simulation.Simulation.SECOND;

import io.arewealive.core.alerts.AlertController;
import io.arewealive.core.alerts.AlertReceiver;
import io.arewealive.core.alerts.AlertRecords;
import io.arewealive.core.alerts.MemoryAlertFile;
import io.arewealive.core.alerts.receivers.ExtensionReceiver;
import io.arewealive.core.alerts.rules.AlertLog;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The real controller of alerts in one process, with a receiver that can be slow, fail, or accept a message without saying so. */
final class SimAlerts implements AlertReceiver {
    /** The problems that the status of this process has beside those of its state machine. */
    final List<Problem> injected = new ArrayList<>();

    private final NodeProcess process;
    private final AlertWorld world;
    private final AlertController controller;
    private boolean isAwake;

    SimAlerts(AlertWorld world, NodeProcess process, boolean hasReceiver) {
        this.world = world;
        this.process = process;
        var traps = new ExtensionReceiver(
                "traps", new SimTraps(world, process), process.context.wall().get());
        List<AlertReceiver> receivers = hasReceiver ? List.of(this, traps) : List.of();
        controller = new AlertController(
                process.context,
                this::status,
                () -> receivers,
                world.alertFiles.computeIfAbsent(process.host, any -> new MemoryAlertFile()),
                this::wake);
        process.after(0, this::tickRegularly);
    }

    private void tickRegularly() {
        ifRunning(controller::evaluate);
        process.after(SECOND, this::tickRegularly);
    }

    private void wake() {
        if (!isAwake) {
            isAwake = true;
            process.after(MILLI, () -> {
                isAwake = false;
                ifRunning(controller::deliver);
            });
        }
    }

    private void ifRunning(Runnable step) {
        if (!process.work.isClosed) {
            step.run();
        }
    }

    ClusterStatus status() {
        ClusterStatus status = process.host.snapshot().status();
        List<Problem> problems = new ArrayList<>(status.problems());
        problems.addAll(injected);
        problems.addAll(world.ofCluster);
        problems.addAll(controller.problems());
        return status.with(status.nodes(), problems);
    }

    AlertLog log() {
        return AlertRecords.log(process.context.records().snapshot());
    }

    @Override
    public String name() {
        return "ops";
    }

    @Override
    public Severity minimum() {
        return Severity.WARNING;
    }

    @Override
    public void send(Notice notice, Consumer<SendResult> then) {
        boolean fails = world.isReceiverDown || world.cannotSend.contains(process.host);
        boolean arrives = !fails || (world.isReceiverDown && world.random.nextInt(4) == 0);
        process.after(world.random.nextLong(Plan.any(world.random, 20, 20, 3_000) * MILLI), () -> {
            if (arrives) {
                world.inbox.receive(notice, process);
            }
            process.after(
                    5 * MILLI,
                    () -> then.accept(
                            fails
                                    ? new SendResult(
                                            arrives ? SendResult.Status.UNCONFIRMED : SendResult.Status.FAILED,
                                            "it is down")
                                    : SendResult.DELIVERED));
        });
    }
}
