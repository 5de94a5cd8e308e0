package io.arewealive.jmx.bean;

import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.shape.OutcomeShape;
import io.arewealive.node.NodeTable;
import java.util.List;

/** Creates the operation that returns the outcome of a command of any type. */
final class CommandOutcomes {

    private CommandOutcomes() {}

    static Operation operation(NodeTable table) {
        return new Operation(
                "fateOf",
                "Returns the outcome of a command whose response was lost.",
                Impact.READS,
                OutcomeShape.SHAPE.type(),
                List.of(CommandIds.required()),
                arguments -> OutcomeShape.SHAPE.row(table.outcomeOf(CommandIds.read(arguments))));
    }
}
