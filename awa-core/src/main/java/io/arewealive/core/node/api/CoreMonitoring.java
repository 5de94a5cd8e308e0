package io.arewealive.core.node.api;

import io.arewealive.core.fleet.action.Action;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.handler.Workers;
import io.arewealive.core.fleet.monitor.ServiceMonitor;
import io.arewealive.core.fleet.operation.ActionOperations;
import io.arewealive.core.fleet.operation.CheckOperations;
import io.arewealive.core.fleet.operation.OperationContext;
import io.arewealive.core.fleet.operation.ServiceOperations;
import io.arewealive.core.fleet.operation.TargetSelection;
import io.arewealive.core.fleet.probe.ProbeTypes;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.remedy.Wording;
import io.arewealive.heartbeat.InstanceProvider;
import io.arewealive.heartbeat.Monitoring;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.Service;
import io.arewealive.heartbeat.Worker;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Implements the monitoring of the public API. */
public record CoreMonitoring(Registries registries, OperationContext operations, Wording wording)
        implements Monitoring {

    /** The registries for the services, change handlers and probe types that the application adds to this node. */
    public record Registries(ServiceMonitor services, Workers workers, ProbeTypes probeTypes) {}

    @Override
    public Registration addService(Service service, Probe probe) {
        return registries.services().add(service, probe);
    }

    @Override
    public Registration addProbeType(ProbeProvider provider) {
        return registries.probeTypes().add(provider);
    }

    @Override
    public Registration addMachines(String name, InstanceProvider provider, Duration interval) {
        return registries.services().add(name, provider, interval);
    }

    @Override
    public Registration addChangeHandler(String name, Worker worker) {
        return registries.workers().add(name, worker);
    }

    @Override
    public List<Long> start(String services) {
        return act(ActionType.START, services);
    }

    @Override
    public List<Long> stop(String services) {
        return act(ActionType.STOP, services);
    }

    @Override
    public List<Long> restart(String services) {
        return act(ActionType.RESTART, services);
    }

    @Override
    public List<Long> promote(String service) {
        return act(ActionType.PROMOTE, service);
    }

    @Override
    public List<Long> demote(String service) {
        return act(ActionType.DEMOTE, service);
    }

    @Override
    public List<Long> switchMaster(String service) {
        return ids(call(() -> new ServiceOperations(operations).switchMaster(select(service), ActionOptions.DEFAULT)));
    }

    @Override
    public void retryAction(long id) {
        run(() -> new ActionOperations(operations).retry(id));
    }

    @Override
    public void forgetAction(long id) {
        run(() -> new ActionOperations(operations).forget(id));
    }

    @Override
    public void cancelAction(long id) {
        run(() -> new ActionOperations(operations).cancel(id));
    }

    @Override
    public int clearActions() {
        return call(() -> new ActionOperations(operations).clear());
    }

    @Override
    public void acknowledgeCheck(String check) {
        run(() -> new CheckOperations(operations).acknowledge(check, TargetSelection.ALL));
    }

    @Override
    public void silenceCheck(String check, String node, Duration time) {
        run(() -> new CheckOperations(operations).silence(check, node, time));
    }

    @Override
    public void deleteService(String service) {
        run(() -> new ServiceOperations(operations).delete(service));
    }

    @Override
    public void unscheduleCheck(String check) {
        run(() -> new CheckOperations(operations).unschedule(check));
    }

    private List<Long> act(ActionType type, String services) {
        return ids(call(() -> new ServiceOperations(operations).act(type, select(services), ActionOptions.DEFAULT)));
    }

    private TargetSelection select(String services) {
        return TargetSelection.of(
                services, TargetSelection.ALL, operations.status().get());
    }

    private static List<Long> ids(List<Action> actions) {
        return actions.stream().map(Action::id).toList();
    }

    private void run(Runnable operation) {
        boolean unused = call(() -> {
            operation.run();
            return true;
        });
    }

    private <T> T call(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (RejectedException e) {
            throw new IllegalStateException(e.describe(wording), e);
        }
    }
}
