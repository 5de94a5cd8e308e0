package io.arewealive.jmx.shape;

import io.arewealive.config.Setting;
import io.arewealive.event.Event;
import io.arewealive.exec.Execution;
import io.arewealive.exec.NamedCommand;
import io.arewealive.jmx.open.Shape;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvStats;
import io.arewealive.log.LogMember;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.spi.Attendance;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;

/** The composite types of API records that appear in several places. */
public final class Shapes {

    /**
     * The status of a node as observed by one node: the rows of {@code Nodes}, and the attributes of a node's own
     * MBean.
     */
    public static final Shape<NodeStatus> NODE_STATUS = Shape.of(NodeStatus.COLUMNS);

    /** A problem and its remedy. */
    public static final Shape<Problem> PROBLEM = Shape.of(Problem.COLUMNS);

    /** An event. */
    public static final Shape<Event> EVENT = Shape.of(Event.COLUMNS);

    /** A node and its role in the replicated log. */
    public static final Shape<LogMember> LOG_MEMBER = Shape.of(LogMember.COLUMNS);

    /** Statistics of the key-value store; the attributes of its MBean. */
    public static final Shape<KvStats> KV_STATS = Shape.of(KvStats.COLUMNS);

    /** An active lease. */
    public static final Shape<KvLease> KV_LEASE = Shape.of(KvLease.COLUMNS);

    /** A command that the node's own configuration allows. */
    public static final Shape<NamedCommand> NAMED_COMMAND = Shape.of(NamedCommand.COLUMNS);

    /** An external program that the node has run. */
    public static final Shape<Execution> EXECUTION = Shape.of(Execution.COLUMNS);

    /**
     * A node's response to a hook that runs outside the node's process, such as {@code awa driver}. It tells the hook
     * whether the node is the leader, and for how long the leadership is guaranteed.
     */
    public static final Shape<Attendance> ATTENDANCE = Shape.of(Attendance.COLUMNS);

    /** An effective setting, masked if it is secret. */
    public static final Shape<Setting> SETTING = Shape.of(Setting.COLUMNS);

    /** An entry of the node table. */
    public static final Shape<Node> NODE = Shape.of(Node.COLUMNS);

    /** A numbered change of the node table, as one flat row. */
    public static final Shape<NodeChange> NODE_CHANGE = Shape.of(NodeChange.COLUMNS);

    private Shapes() {}
}
