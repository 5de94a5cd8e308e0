package io.arewealive.core.fleet.execution;

import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.probe.TimedProbe;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceAction;
import io.arewealive.core.fleet.service.ServiceDefinition;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.heartbeat.Finding;
import java.util.Map;
import java.util.TreeMap;

/**
 * Runs an action on a service or an instance, and verifies that the target reaches the intended state. A service that is already running is
 * not started again.
 *
 * @param definition the target
 * @param context provides the clocks
 */
record ActionSteps(ServiceDefinition definition, ControllerContext context) {

    private static final long PAUSE_MILLIS = 200;
    private static final String ANSWERED = "(?s)it answered \\d+|" + TimedProbe.NO_REPAIR + ".*";

    void execute(ActionType type, Map<String, String> environment) throws Exception {
        switch (type) {
            case START -> start(environment);
            case STOP, REMOVE -> end(type, environment, true);
            case RESTART -> restart(environment);
            case PROMOTE -> {
                if (!runs()) {
                    throw new IllegalStateException("it is not running, so it cannot become the master");
                }
                run(type, environment);
            }
            default -> run(type, environment);
        }
    }

    private void run(ActionType type, Map<String, String> environment) throws Exception {
        ServiceAction action = definition.actions().get(type.word());
        if (action == null) {
            throw new IllegalStateException("this node can no longer " + type.word() + " it");
        }
        Map<String, String> variables = new TreeMap<>(environment);
        variables.put(ShellAction.ACTION_VARIABLE, type.word());
        action.run(variables);
    }

    private void start(Map<String, String> environment) throws Exception {
        if (definition.level() == Level.SERVICES && runs()) {
            return;
        }
        run(ActionType.START, environment);
        await(true);
    }

    /**
     * Runs the action even if the target does not respond, because it may hang. The failure of the action is ignored if the target
     * responded neither before nor after it. An error in its answer counts only for a final stop, which mutes alerts: it may come from a proxy.
     */
    private void end(ActionType type, Map<String, String> environment, boolean isFinal) throws Exception {
        boolean ran = runs();
        try {
            run(type, environment);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            if (ran || stillAnswers(isFinal)) {
                throw e;
            }
        }
        await(false);
    }

    private void restart(Map<String, String> environment) throws Exception {
        if (definition.actions().containsKey(ActionType.RESTART.word())) {
            run(ActionType.RESTART, environment);
        } else {
            end(ActionType.STOP, environment, false);
            run(ActionType.START, environment);
        }
        await(true);
    }

    /**
     * Waits until the target responds, or no longer responds. Does not wait for the start of an instance, which takes long: actions that
     * need it wait for its state.
     */
    private void await(boolean isToRun) throws InterruptedException {
        if (definition.level() == Level.INSTANCES && isToRun) {
            return;
        }
        long end = context.nanos().getAsLong() + definition.actionTimeout().toNanos();
        Finding last = probe();
        while (responds(last) != isToRun) {
            if (context.nanos().getAsLong() - end >= 0) {
                throw new IllegalStateException(
                        isToRun
                                ? "its command succeeded, but it does not respond: "
                                        + last.detail().orElse(last.code().text())
                                : "its command succeeded, but it still responds");
            }
            Thread.sleep(PAUSE_MILLIS);
            last = probe();
        }
    }

    private boolean stillAnswers(boolean countsErrors) throws InterruptedException {
        Finding finding = probe();
        return responds(finding) || (countsErrors && finding.detail().orElse("").matches(ANSWERED));
    }

    private boolean runs() throws InterruptedException {
        return responds(probe());
    }

    private static boolean responds(Finding finding) {
        return ServiceRecord.responds(finding.code(), finding.detail());
    }

    private Finding probe() throws InterruptedException {
        return TimedProbe.run(
                TimedProbe::onNewThread,
                definition.probe(),
                context.wall().get(),
                definition.service().timeout());
    }
}
