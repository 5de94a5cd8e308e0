package io.arewealive.core.scenario;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.check.CheckService;
import io.arewealive.core.fleet.operation.ActionOperations;
import io.arewealive.core.fleet.operation.CheckOperations;
import io.arewealive.core.fleet.operation.OperationContext;
import io.arewealive.core.fleet.operation.ServiceOperations;
import io.arewealive.core.fleet.operation.TargetSelection;
import io.arewealive.core.records.RecordUpdates;
import io.arewealive.core.records.RejectedException;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Section;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;

/** Calls the real operations in a {@link Scenario}. */
public record Operator(Scenario scenario) {

    /** The options of {@code --skip-replication-check}. */
    static final ActionOptions UNCHECKED = new ActionOptions(Optional.empty(), 0, false, false, true);

    /** Returns the context of operations. Only the scheduling of checks needs their service. */
    public OperationContext context(CheckService checks) {
        return new OperationContext(
                scenario::status,
                new RecordUpdates(scenario.records, scenario::apply),
                checks,
                scenario::now,
                "operator");
    }

    ServiceOperations services() {
        return new ServiceOperations(context(null));
    }

    ActionOperations actions() {
        return new ActionOperations(context(null));
    }

    CheckOperations checks() {
        return new CheckOperations(context(null));
    }

    TargetSelection select(String group) {
        return TargetSelection.of(group, TargetSelection.ALL, scenario.status());
    }

    /** Requests an action on services, and gives it time to complete. */
    public void act(ActionType type, String group) {
        services().act(type, select(group), ActionOptions.DEFAULT);
        scenario.run(5);
    }

    void actOnMachine(ActionType type, String name) {
        services().actOnInstances(type, select(name), ActionOptions.DEFAULT);
        scenario.run(5);
    }

    void switchTo(String group) {
        switchTo(group, ActionOptions.DEFAULT);
    }

    void switchTo(String group, ActionOptions options) {
        services().switchMaster(select(group), options);
        scenario.run(5);
    }

    public void maintain(Daemon daemon, int seconds) {
        var window = new ResourceMaintenance(scenario.now().plusSeconds(seconds), "");
        context(null)
                .updates()
                .apply(ServiceOperations.maintenance(daemon.key(), Optional.of(window)))
                .orElseThrow()
                .orElseThrow();
    }

    /** Returns the queued actions, such as {@code 1 start web failed}. */
    String queue() {
        return scenario.status().sections().of(Section.ACTIONS).stream()
                .map(each -> each.id() + " " + each.action() + " " + each.name() + " " + Words.of(each.state()))
                .collect(Collectors.joining(", "));
    }

    static void assertRejected(String reason, Executable operation) {
        String message = assertThrows(RejectedException.class, operation).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
