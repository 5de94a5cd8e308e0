package io.arewealive.snmp.mib;

import io.arewealive.event.Event;
import io.arewealive.failover.JobState;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.NodeState;
import java.util.List;
import java.util.stream.Stream;
import org.snmp4j.smi.OID;

/**
 * The definition of AWA-MIB under a given root OID. The agent answers requests from this definition and {@link MibText}
 * prints it, so the agent and the MIB text always have the same objects.
 */
public final class AwaMib {

    /** The default root: part of Net-SNMP's tree for private experiments. */
    public static final String DEFAULT_ROOT = "1.3.6.1.4.1.8072.9999.9999.29537";

    private static final int OBJECTS = 1;
    private static final int CLUSTER = 1;
    private static final int IDENTITIES = 3;

    private final OID root;
    private final List<Leaf<View>> cluster = Description.cluster();
    private final List<Table<?>> tables = Description.tables();
    private final List<NotificationType> notices = Description.notices();

    private AwaMib(OID root) {
        this.root = root;
    }

    /** Creates the module below this root. */
    public static AwaMib at(Root root) {
        return new AwaMib(new OID(root.text()));
    }

    /** Returns the root of all objects of the module. */
    public OID root() {
        return new OID(root);
    }

    /** Returns the OID prefix of the cluster scalars, to which a scalar's number is appended. */
    public OID clusterOid() {
        return below(OBJECTS, CLUSTER);
    }

    /** Returns the OID of a table's entry, to which a column's number is appended. */
    public OID entryOid(Table<?> table) {
        return below(OBJECTS, table.number(), 1);
    }

    /** Returns the OID of a notification. */
    public OID noticeOid(NotificationType notice) {
        return below(0, notice.number());
    }

    /** Returns the value of {@code sysObjectID}. */
    public OID serverOid() {
        return below(IDENTITIES, 1);
    }

    /** Returns the scalars of the cluster. */
    public List<Leaf<View>> cluster() {
        return cluster;
    }

    /** Returns all tables, ordered by number. */
    public List<Table<?>> tables() {
        return tables;
    }

    /** Returns all notifications, ordered by number. */
    public List<NotificationType> notices() {
        return notices;
    }

    /** Returns the table of events. */
    public static Table<Event> events() {
        return EventColumns.table();
    }

    /** Returns the value of {@code awaNodeStatus} for this state. */
    public static int number(NodeState state) {
        return Description.NODE_STATE.values().indexOf(state) + 1;
    }

    /** Returns the value of {@code awaPackageState} for this state. */
    public static int number(PackageState state) {
        return Description.PACKAGE_STATE.values().indexOf(state) + 1;
    }

    /** Returns the value of {@code awaJobState} for this state. */
    public static int number(JobState state) {
        return Description.JOB_STATE.values().indexOf(state) + 1;
    }

    /** Returns the notification with this name. */
    public NotificationType notice(String name) {
        return notices.stream()
                .filter(notice -> notice.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name));
    }

    /** Returns the OID of a scalar or column, without the instance suffix. */
    public OID oid(String name) {
        Stream<OID> scalars = cluster.stream()
                .filter(leaf -> leaf.name().equals(name))
                .map(leaf -> child(clusterOid(), leaf.number()));
        Stream<OID> columns = tables.stream()
                .flatMap(table -> table.columns().stream()
                        .filter(leaf -> leaf.name().equals(name))
                        .map(leaf -> child(entryOid(table), leaf.number())));
        return Stream.concat(scalars, columns)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("AWA-MIB has no object " + name));
    }

    private OID below(int... numbers) {
        var oid = new OID(root);
        for (int number : numbers) {
            oid.append(number);
        }
        return oid;
    }

    private static OID child(OID parent, int number) {
        return new OID(parent).append(number);
    }
}
