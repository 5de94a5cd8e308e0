package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.OutcomeShape;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Creates write operations, which go through the replicated log and return an outcome. Each operation has three
 * overloads: a short one for interactive use, one for programs that adds a command id and a timeout, and one that also
 * adds an author.
 */
final class WriteOperations {

    private WriteOperations() {}

    /**
     * Creates all overloads of an operation.
     *
     * @param cluster the cluster to write to
     * @param parameters the parameters that all overloads have
     * @param more the additional parameters of the two longer overloads
     * @param body reads the arguments and executes the command; receives a view of the cluster whose writes are
     *     attributed to the author
     */
    static List<Operation> operations(
            Cluster cluster,
            String name,
            String description,
            List<Parameter> parameters,
            List<Parameter> more,
            BiFunction<Cluster, Arguments, Outcome> body) {
        var full = concat(concat(parameters, more), List.of(CommandIds.optional(), Timeouts.LOG.parameter()));
        var signed = concat(full, List.of(Authors.parameter()));
        return Stream.of(parameters, full, signed)
                .map(form -> new Operation(
                        name,
                        description,
                        Impact.CHANGES,
                        OutcomeShape.SHAPE.type(),
                        form,
                        arguments ->
                                OutcomeShape.SHAPE.row(body.apply(Authors.withAuthor(cluster, arguments), arguments))))
                .toList();
    }

    static List<Parameter> concat(List<Parameter> parameters, List<Parameter> more) {
        return Stream.concat(parameters.stream(), more.stream()).toList();
    }
}
