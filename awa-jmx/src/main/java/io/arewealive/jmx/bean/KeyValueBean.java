package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.KvChangesShape;
import io.arewealive.jmx.shape.KvEntryShape;
import io.arewealive.jmx.shape.KvListingShape;
import io.arewealive.jmx.shape.Shapes;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvStats;
import java.util.List;

/** The MBean for the key-value store: statistics, reads, writes and changes. */
final class KeyValueBean {

    private static final int DEFAULT_CHILDREN = 1_000;
    private static final int DEFAULT_CHANGES = 100;
    private static final String KEY = "key";
    private static final String DIRECTORY = "directory";
    private static final String AFTER = "after";
    private static final String CONSISTENCY = "consistency";
    private static final String PREFIX = "prefix";
    private static final String REVISION = "revision";

    private final KeyValue store;
    private final LongPolls polls;

    private KeyValueBean(KeyValue store) {
        this.store = store;
        this.polls = new LongPolls(store);
    }

    static OpenBean<KvStats> of(Cluster cluster) {
        KeyValue store = cluster.keyValue();
        var bean = new KeyValueBean(store);
        return OpenBean.<KvStats>describe(
                        "The key-value store, replicated to all nodes. The attributes describe the copy on this node.",
                        store::stats)
                .attributes(Shapes.KV_STATS)
                .operation(bean.get(List.of()))
                .operation(bean.get(List.of(consistency(), timeout())))
                .operation(bean.list(List.of()))
                .operation(bean.list(List.of(
                        Parameter.text(
                                AFTER,
                                "Name of the child after which the listing starts; empty to start with the first child."),
                        ListLimits.parameter(DEFAULT_CHILDREN, KeyValue.MAX_RESULTS),
                        consistency(),
                        timeout())))
                .operations(KeyValueWrites.of(cluster))
                .operations(LeaseOperations.of(cluster))
                .operation(bean.leases())
                .operation(bean.changes())
                .operation(CommandIds.newCommandIdOperation(store))
                .operation(CommandOutcomes.operation(cluster.nodes()))
                .build();
    }

    private Operation get(List<Parameter> more) {
        return new Operation(
                "get",
                "Returns the value of a key. The overload with fewer parameters performs a linear read,"
                        + " which returns the latest value in the cluster.",
                Impact.READS,
                KvEntryShape.SHAPE.type(),
                WriteOperations.concat(List.of(Parameter.text(KEY, "The key, for example app/db/primary.")), more),
                arguments -> KvEntryShape.SHAPE.row(
                        store.get(arguments.exactText(KEY), consistency(arguments), Timeouts.LOG.read(arguments))));
    }

    private Operation list(List<Parameter> more) {
        return new Operation(
                "list",
                "Lists the direct children of a directory. The overload with fewer parameters performs"
                        + " a linear read and returns the first "
                        + DEFAULT_CHILDREN + ".",
                Impact.READS,
                KvListingShape.SHAPE.type(),
                WriteOperations.concat(
                        List.of(Parameter.text(DIRECTORY, "The directory, for example app/db; empty for the root.")),
                        more),
                arguments -> KvListingShape.SHAPE.row(store.list(
                        arguments.exactText(DIRECTORY),
                        arguments.has(AFTER) ? arguments.exactText(AFTER) : "",
                        arguments.has(AFTER)
                                ? ListLimits.read(arguments, DEFAULT_CHILDREN, KeyValue.MAX_RESULTS)
                                : DEFAULT_CHILDREN,
                        consistency(arguments),
                        Timeouts.LOG.read(arguments))));
    }

    private Operation leases() {
        return new Operation(
                "listLeases",
                "Lists the active leases, as known to this node.",
                Impact.READS,
                Shapes.KV_LEASE.arrayType(),
                List.of(),
                arguments -> Shapes.KV_LEASE.rows(store.leases()));
    }

    private Operation changes() {
        return new Operation(
                "changes",
                "Returns the changes after a revision, or reports that they are no longer stored. Waits for the first"
                        + " change.",
                Impact.READS,
                KvChangesShape.SHAPE.type(),
                List.of(
                        Parameter.text(PREFIX, "Prefix of the keys; empty for all."),
                        Parameter.number(REVISION, "changes", "Returns changes after this revision; 0 for all."),
                        ListLimits.parameter(DEFAULT_CHANGES, KeyValue.MAX_RESULTS),
                        LongPollWaiters.parameter("change")),
                arguments -> KvChangesShape.SHAPE.row(polls.changes(
                        arguments.exactText(PREFIX),
                        ListLimits.notNegative(arguments, REVISION),
                        ListLimits.read(arguments, DEFAULT_CHANGES, KeyValue.MAX_RESULTS),
                        LongPollWaiters.read(arguments))));
    }

    private static Parameter consistency() {
        return Parameter.text(
                CONSISTENCY,
                "Read consistency: linear includes every write acknowledged before the read; local"
                        + " reads this node's copy without waiting. Empty for linear.");
    }

    private static Parameter timeout() {
        return Timeouts.LOG.parameter();
    }

    private static Consistency consistency(Arguments arguments) {
        var word = arguments.has(CONSISTENCY) ? arguments.text(CONSISTENCY) : "";
        return word.isEmpty() || word.equals(ConsoleDefaults.JCONSOLE_TEXT)
                ? Consistency.LINEAR
                : Words.parse(Consistency.class, CONSISTENCY, word);
    }
}
