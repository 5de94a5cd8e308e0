package io.arewealive.jmx.bean;

import io.arewealive.Awa;
import io.arewealive.internal.Rollout;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.OpenEmitter;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.shape.ClusterStatusShape;
import io.arewealive.jmx.shape.StatusView;
import io.arewealive.status.Section;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The MBean with the cluster status: single values for monitoring systems, tables for programs, and text for people.
 * Sends cluster events as notifications.
 */
final class ClusterBean {

    private ClusterBean() {}

    static OpenEmitter<StatusView> of(Awa awa, Supplier<StatusView> statusViews, IntSupplier nodesWithoutBean) {
        var bean = OpenBean.describe(
                        "The status of the cluster as observed by this node. Sends cluster events as"
                                + " notifications. The sequence number of a notification is the event number,"
                                + " which has no gaps.",
                        statusViews)
                .attributes(ClusterStatusShape.SHAPE)
                .attribute(Field.integer(
                        "nodesWithoutBean",
                        "nodes",
                        "Number of nodes that have no MBean of their own because the limit"
                                + " awa.jmx.node-beans is reached. These nodes still appear in the Nodes"
                                + " attribute.",
                        shown -> nodesWithoutBean.getAsInt()))
                .attribute(Field.maybeText(
                        "rollout",
                        "Number of online nodes on each release, such as 2 on 1.4.2, 1 on 1.4.1; empty unless the"
                                + " releases differ.",
                        view -> Rollout.summary(view.status().nodes())))
                .attribute(Field.pairs(
                        "conditions",
                        "State of each service, instance, package and check, by type and name, for metrics collectors.",
                        StatusView::conditions))
                .attribute(Field.texts(
                        "statusLines",
                        "The status as a text table, followed by the problems and remedies.",
                        StatusView::lines))
                .attribute(Field.texts(
                        "problemLines",
                        "The problems and their remedies, one per line, most severe first.",
                        StatusView::problemLines))
                .operation(new Operation(
                        "askStatus",
                        "Queries all nodes now, and returns the status from their responses.",
                        Impact.READS,
                        ClusterStatusShape.SHAPE.type(),
                        List.of(Timeouts.ASK.parameter()),
                        arguments -> ask(awa, arguments)));
        for (Section<?> section : Section.ALL) {
            bean.attribute(Field.texts(
                    section.rowName() + "Lines",
                    "The same as " + section.name() + ", as a text table.",
                    view -> view.of(section).lines()));
        }
        bean.operations(MaintenanceOperations.of(awa));
        EventTypes.describe(bean);
        return bean.buildEmitter();
    }

    private static Object ask(Awa awa, Arguments arguments) {
        return ClusterStatusShape.SHAPE.row(new StatusView(awa.refreshStatus(Timeouts.ASK.read(arguments))));
    }
}
