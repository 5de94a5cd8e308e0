package io.arewealive.core.network;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/** Records all events of a channel. */
public final class Heard implements ChannelListener {

    private final List<Received> frames = new CopyOnWriteArrayList<>();
    private final List<Set<NodeId>> views = new CopyOnWriteArrayList<>();
    private final List<Thread> viewThreads = new CopyOnWriteArrayList<>();
    private final List<NodeId> reachedMembers = new CopyOnWriteArrayList<>();
    private final List<NodeId> closed = new CopyOnWriteArrayList<>();
    private final List<String> refusals = new CopyOnWriteArrayList<>();
    private final List<String> refusedAddresses = new CopyOnWriteArrayList<>();
    private final List<String> duplicateNodes = new CopyOnWriteArrayList<>();

    /** A received frame. */
    public record Received(NodeId from, UUID clusterId, long incarnation, String text) {}

    @Override
    public void received(NodeId from, UUID clusterId, long incarnation, Bytes body) {
        frames.add(new Received(from, clusterId, incarnation, new String(body.array(), StandardCharsets.UTF_8)));
    }

    @Override
    public void viewChanged(Set<NodeId> members) {
        viewThreads.add(Thread.currentThread());
        views.add(members);
    }

    @Override
    public void memberReached(NodeId member) {
        reachedMembers.add(member);
    }

    public List<NodeId> reachedMembers() {
        return reachedMembers;
    }

    @Override
    public void connectionClosed(NodeId node) {
        closed.add(node);
    }

    @Override
    public void refused(String from, String why) {
        refusedAddresses.add(from);
        refusals.add(why);
    }

    @Override
    public void duplicateNodeFound(String message) {
        duplicateNodes.add(message);
    }

    public List<String> duplicateNodes() {
        return duplicateNodes;
    }

    public List<Received> frames() {
        return frames;
    }

    public List<String> texts() {
        return frames.stream().map(Received::text).toList();
    }

    public Set<NodeId> lastView() {
        List<Set<NodeId>> all = views;
        return all.isEmpty() ? Set.of() : all.get(all.size() - 1);
    }

    public List<Set<NodeId>> views() {
        return views;
    }

    /** The threads on which views were installed. */
    public List<Thread> viewThreads() {
        return viewThreads;
    }

    public List<NodeId> closed() {
        return closed;
    }

    public List<String> refusals() {
        return refusals;
    }

    public List<String> refusedAddresses() {
        return refusedAddresses;
    }
}
