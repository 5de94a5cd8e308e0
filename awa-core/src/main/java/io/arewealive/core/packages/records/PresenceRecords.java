package io.arewealive.core.packages.records;

import io.arewealive.core.failover.leadership.ReservedKeys;
import io.arewealive.core.packages.records.Presence.State;
import io.arewealive.core.records.RecordFields;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordType;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Stores and reads the {@link Presence} of packages. */
public final class PresenceRecords {
    /** The record type; {@link #nameOf} returns the record name. */
    public static final RecordType<Presence> PRESENCES = RecordType.in(
            ReservedKeys.PACKAGE_PRESENCES,
            (presence, fields) -> fields.put("node", presence.node())
                    .put("name", presence.host().name())
                    .put("host", presence.host().address())
                    .put("incarnation", presence.host().incarnation())
                    .putIfSet("resources", presence.host().facts().resources())
                    .putIfSet("linkUp", presence.host().facts().link() == HostFacts.Link.UP)
                    .putIfSet("linkDown", presence.host().facts().link() == HostFacts.Link.DOWN)
                    .putIfSet("canKeep", presence.host().facts().canKeep())
                    .putIfSet("startFailed", presence.host().facts().history().hasFailedStart())
                    .putIfSet("seesOtherRun", presence.host().facts().history().seesOtherRun())
                    .putIfSet(
                            "pendingAddresses",
                            presence.host().facts().history().pendingAddresses())
                    .put("state", presence.state())
                    .put("round", presence.round())
                    .put("token", presence.run().token())
                    // Set "frozen" also for unfenced storage, and for a slow stop without a watchdog. Older AWA
                    // versions may not know these cases, but they never presume that a frozen run has stopped.
                    .putIfSet("frozen", presence.run().isUnbounded())
                    .putIfSet(
                            presence.run().hasUnfencedStorage() ? "onlyStorage" : "onlySlow",
                            presence.run().isUnbounded() && !presence.run().isFrozen())
                    .putIfSet("unfencedStorage", presence.run().hasUnfencedStorage())
                    .put("slowUnit", presence.run().slowStop().map(SlowStop::unit))
                    .putTime("slowSince", presence.run().slowStop().map(SlowStop::since))
                    .putIfSet("fence", presence.run().hasFence())
                    .putIfSet("fenceAgent", presence.run().guard().byAgent())
                    .put("resetTime", presence.run().guard().resetTime())
                    .putIfSet("stoppedDigest", presence.run().stoppedDigest())
                    .putIfSet("failureDigest", presence.run().failureDigest())
                    .put("failedFences", presence.failedFences())
                    .put("problem", presence.problem())
                    .putIfSet("defect", presence.defect().orElse("")),
            fields -> new Presence(
                    new Presence.Host(
                            fields.node("node"),
                            fields.text("name"),
                            fields.text("host"),
                            fields.number("incarnation"),
                            new HostFacts(
                                    fields.text("resources", ""),
                                    link(fields),
                                    fields.flag("canKeep", false),
                                    history(fields))),
                    fields.word("state", State.class),
                    fields.number("round"),
                    new Presence.Run(
                            fields.number("token"),
                            fields.flag("frozen", false)
                                    && !fields.flag("onlySlow", false)
                                    && !fields.flag("onlyStorage", false),
                            fields.flag("fence", false),
                            new HostGuard(
                                    fields.flag("fenceAgent", false), fields.duration("resetTime", Duration.ZERO)),
                            fields.text("stoppedDigest", ""),
                            fields.text("failureDigest", ""),
                            fields.findText("slowUnit").map(unit -> new SlowStop(unit, fields.time("slowSince"))),
                            fields.flag("unfencedStorage", false)),
                    fields.integer("failedFences"),
                    fields.findText("problem"),
                    fields.findText("defect")));

    private static final Pattern NODE_ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private PresenceRecords() {}

    private static HostFacts.History history(RecordFields fields) {
        return new HostFacts.History(
                fields.flag("startFailed", false),
                fields.flag("seesOtherRun", false),
                fields.texts("pendingAddresses"));
    }

    private static HostFacts.Link link(RecordFields fields) {
        if (fields.flag("linkDown", false)) {
            return HostFacts.Link.DOWN;
        }
        return fields.flag("linkUp", false) ? HostFacts.Link.UP : HostFacts.Link.UNKNOWN;
    }

    public static String nameOf(String packageName, NodeId node) {
        return packageName + "/" + node;
    }

    /**
     * Returns the stored presences of a package in a new map. An unreadable record becomes a presence in which the
     * package may be running.
     */
    public static SortedMap<NodeId, Presence> read(String packageName, RecordSnapshot records) {
        SortedMap<NodeId, Presence> all = new TreeMap<>();
        String prefix = packageName + "/";
        records.all(PRESENCES).subMap(prefix, prefix + Character.MAX_VALUE).forEach((name, stored) -> {
            String id = name.substring(prefix.length());
            stored.record()
                    .filter(presence -> presence.node().toString().equals(id))
                    .or(() -> Optional.of(id).filter(NODE_ID.asMatchPredicate()).map(any -> unreadable(id, name)))
                    .ifPresent(presence -> all.put(presence.node(), presence));
        });
        return all;
    }

    private static Presence unreadable(String id, String name) {
        return new Presence(new Presence.Host(NodeId.parse(id), id, "", 0), State.FOUND, 0, Presence.Run.NONE)
                .withProblem("the record " + PRESENCES.key(name) + " cannot be read");
    }
}
