package io.arewealive.event;

import java.util.Arrays;

/** The types of events. The id is also the type of the JMX notification. */
public enum EventType {
    /** A node changed its state. */
    NODE_STATUS("awa.node.status", "A node changed its state."),
    /** A change was applied to the node table. */
    TABLE_CHANGE("awa.table.change", "A change was applied to the node table."),
    /** The replicated log has a new Raft leader. */
    LEADER("awa.leader", "The replicated log has a new Raft leader."),
    /** The cluster has a new master. */
    MASTER("awa.master", "The cluster has a new master."),
    /** A leadership has a new leader. */
    LEADERSHIP("awa.leadership", "A leadership has a new leader."),
    /** A package was started, moved or stopped, or failed. */
    PACKAGE("awa.package", "A package was started, moved or stopped, or failed."),
    /** A service changed its state. */
    SERVICE("awa.service", "A service changed its state."),
    /** An instance changed its state. */
    INSTANCE("awa.instance", "An instance changed its state."),
    /** The result of a scheduled check changed. */
    CHECK("awa.check", "The result of a scheduled check changed."),
    /** An action on a service, an instance or a job was requested or has finished. */
    ACTION("awa.action", "An action on a service, an instance or a job was requested or has finished."),
    /** The set of voters changed. */
    VOTERS("awa.voters", "The set of voters changed."),
    /** The quorum was lost or regained, as observed by this node. */
    QUORUM("awa.quorum", "The quorum was lost or regained."),
    /** A node or the cluster entered or left maintenance. */
    MAINTENANCE("awa.maintenance", "A node or the cluster entered or left maintenance."),
    /** A cluster-wide setting changed. */
    SETTING("awa.setting", "A cluster-wide setting changed."),
    /**
     * If the event has the detail {@code alert}, an alert was raised or cleared; a job alert also has the detail
     * {@code job}. Otherwise, a node is degraded.
     */
    DEGRADED("awa.degraded", "A node is degraded, or a job has failed or recovered."),
    /**
     * This listener or this node has missed events. Read the current state again and continue from the number of this
     * event.
     */
    RESYNC("awa.resync", "Events were missed. Read the current state again, and continue from this event number.");

    private final String id;
    private final String description;

    EventType(String id, String description) {
        this.id = id;
        this.description = description;
    }

    /**
     * Returns the type with this id.
     *
     * @throws IllegalArgumentException if this version does not know the id
     */
    public static EventType of(String id) {
        return Arrays.stream(values())
                .filter(type -> type.id.equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("event type \"" + id + "\" is not known here"));
    }

    /** Returns the id, for example {@code awa.node.status}. Ids never change. */
    public String id() {
        return id;
    }

    /** Returns a short, human-readable description of the type. */
    public String description() {
        return description;
    }
}
