package io.arewealive.core.health;

import io.arewealive.core.consensus.health.CheckReport;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.internal.show.Masking;
import io.arewealive.status.NodeKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The release, tags and check reports of this node. Passes each change on to the node's loop. Thread-safe. */
public final class OwnDescription {
    private final NodeKind kind;
    private final Masking masking;
    private final Optional<String> release;
    private final Predicate<NodeDescription> loop;
    private final Map<String, String> tags = new TreeMap<>();
    private final Map<String, CheckReport> checks = new TreeMap<>();
    private boolean isServing;
    private boolean refusesTraffic;
    private NodeDescription accepted = NodeDescription.NONE;
    private boolean isPending = true;

    /**
     * Creates a description without tags and checks.
     *
     * @param loop passes a description to the loop without blocking; returns false if the loop is too busy to take it
     */
    public OwnDescription(NodeKind kind, Optional<String> release, Masking masking, Predicate<NodeDescription> loop) {
        this.kind = kind;
        this.release = release.map(masking::apply);
        this.masking = masking;
        this.loop = loop;
    }

    public void setTag(String name, String value) {
        NodeDescription.requireTagName(name);
        NodeDescription.requireText("the value of the tag " + name, value, NodeDescription.MAX_TAG_VALUE);
        putTag(name, masking.apply(value));
    }

    private synchronized void putTag(String name, String value) {
        if (tags.size() >= NodeDescription.MAX_TAGS && !tags.containsKey(name)) {
            throw new IllegalArgumentException("the tag " + name + " cannot be added, because this node already has "
                    + NodeDescription.MAX_TAGS + " tags; remove one first");
        }
        publishIf(!value.equals(tags.put(name, value)));
    }

    public synchronized void removeTag(String name) {
        publishIf(tags.remove(name) != null);
    }

    /** Sets whether the node has joined and is not stopping. Also retries a description that the loop did not take. */
    public synchronized void setServing(boolean next) {
        boolean hasChanged = next != isServing;
        isServing = next;
        publishIf(hasChanged);
    }

    public synchronized void setRefusesTraffic(boolean next) {
        boolean hasChanged = next != refusesTraffic;
        refusesTraffic = next;
        publishIf(hasChanged);
    }

    synchronized void setCheck(CheckReport report) {
        publishIf(!report.equals(checks.put(report.name(), report)));
    }

    synchronized void removeCheck(String name) {
        publishIf(checks.remove(name) != null);
    }

    private void publishIf(boolean hasChanged) {
        if (hasChanged || isPending) {
            var description =
                    new NodeDescription(kind, isServing, release, tags, List.copyOf(checks.values()), refusesTraffic);
            isPending = !description.equals(accepted) && !loop.test(description);
            accepted = isPending ? accepted : description;
        }
    }
}
