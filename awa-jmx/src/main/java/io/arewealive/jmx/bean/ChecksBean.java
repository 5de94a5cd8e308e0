package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckSeal;
import io.arewealive.check.CheckTerms;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.CheckRunShape;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The MBean that runs checks on many nodes. The results of scheduled checks are attributes of the Cluster MBean. */
final class ChecksBean {

    private static final String CHECKS = "checks";

    private ChecksBean() {}

    static OpenBean<Cluster> of(Cluster cluster) {
        var attempts = new RecentAnswers<CheckRun>();
        var waiters = new LongPollWaiters();
        List<Parameter> shortForm = List.of(Parameter.text(
                CHECKS,
                "The checks by name, for example"
                        + " {\"hosts\":{\"type\":\"file_exists\",\"path\":\"/etc/hosts\"}}."));
        List<Parameter> longForm = Stream.concat(
                        shortForm.stream(),
                        Stream.of(
                                Parameter.text("nodes", "Comma-separated names of the target nodes; empty for all."),
                                Parameter.flag("repairs", "Whether to run the repair actions of failed checks."),
                                Parameter.number("patience", "milliseconds", "How long to wait for results."),
                                Parameter.number(
                                        "lifetime",
                                        "milliseconds",
                                        "Period in which a disconnected node still runs the checks when"
                                                + " it reconnects; 0 disables late runs."),
                                Parameter.text(
                                        "sealId", "Id of the run if an operator has signed it; otherwise" + " empty."),
                                Parameter.number(
                                        "sealExpires", "milliseconds since 1970", "When the signature expires."),
                                Parameter.text("signature", "Signature in Base64."),
                                Parameter.text(
                                        "attempt",
                                        "Any text that identifies this call. Pass the same text when"
                                                + " you retry a call whose response was lost. Empty for a new"
                                                + " call."),
                                Authors.parameter()))
                .toList();
        OpenBean.Builder<Cluster> bean = OpenBean.<Cluster>describe(
                        "Runs checks on many nodes. The results of scheduled checks are in the Cluster MBean.",
                        () -> cluster)
                .attribute(Field.text(
                        "execMode",
                        "Which repair actions this node runs: none, named, signed or shell.",
                        shown -> Words.of(shown.exec().mode())))
                .attribute(Field.number(
                        "refused",
                        "times",
                        "Number of repair actions and expired runs that this node has refused since"
                                + " startup. The node's log has the details.",
                        shown -> shown.checks().refused()))
                .operation(new Operation(
                        "begin",
                        "Starts checks on all nodes, including their repair actions, and returns immediately.",
                        Impact.CHANGES,
                        CheckRunShape.SHAPE.type(),
                        shortForm,
                        arguments -> CheckRunShape.SHAPE.row(
                                cluster.checks().begin(arguments.exactText(CHECKS), CheckTerms.ALL))))
                .operation(new Operation(
                        "begin",
                        "Starts checks on the given nodes, and returns immediately.",
                        Impact.CHANGES,
                        CheckRunShape.SHAPE.type(),
                        longForm,
                        arguments -> CheckRunShape.SHAPE.row(attempts.callOnce(
                                arguments.exactText("attempt"),
                                () -> Authors.withAuthor(cluster, arguments)
                                        .checks()
                                        .begin(arguments.exactText(CHECKS), terms(arguments))))))
                .operation(new Operation(
                        "follow",
                        "Returns the progress of a run.",
                        Impact.READS,
                        CheckRunShape.SHAPE.type(),
                        List.of(
                                Parameter.text("id", "Id of the run."),
                                Parameter.integer("known", "results", "Number of results that the caller already has."),
                                LongPollWaiters.parameter("result")),
                        arguments -> CheckRunShape.SHAPE.row(follow(cluster, waiters, arguments))));
        return bean.build();
    }

    private static CheckTerms terms(Arguments arguments) {
        String nodes = arguments.exactText("nodes");
        String id = arguments.exactText("sealId");
        return new CheckTerms(
                nodes.isEmpty() ? List.of() : List.of(nodes.split(",", -1)),
                arguments.flag("repairs"),
                Duration.ofMillis(arguments.number("patience")),
                Duration.ofMillis(arguments.number("lifetime")),
                id.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new CheckSeal(
                                id,
                                Instant.ofEpochMilli(arguments.number("sealExpires")),
                                arguments.exactText("signature"))));
    }

    private static CheckRun follow(Cluster cluster, LongPollWaiters waiters, Arguments arguments) {
        Duration wait = LongPollWaiters.read(arguments);
        boolean waits = waiters.tryEnter(wait);
        try {
            return cluster.checks()
                    .follow(arguments.text("id"), arguments.integer("known"), waits ? wait : Duration.ZERO);
        } catch (InterruptedException e) {
            throw LongPollWaiters.interrupted("result", e);
        } finally {
            if (waits) {
                waiters.leave();
            }
        }
    }
}
