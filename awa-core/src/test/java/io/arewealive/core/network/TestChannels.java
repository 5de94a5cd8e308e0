package io.arewealive.core.network;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.network.setup.ChannelTiming;
import io.arewealive.node.NodeId;
import io.arewealive.testkit.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The channels of one cluster in this JVM, with the events that each has received, and a way to cut their connections. */
public final class TestChannels implements AutoCloseable {

    private final String clusterName = "test-" + UUID.randomUUID();
    private final AtomicLong incarnations = new AtomicLong();
    private final List<JGroupsChannel> channels = new ArrayList<>();
    private final List<Heard> received = new ArrayList<>();
    private final List<NodeId> ids = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final Cuts cuts = new Cuts();
    private final ChannelTiming timing;

    public TestChannels(ChannelTiming timing) {
        this.timing = timing;
    }

    /** Creates this number of channels over loopback sockets, on free ports, which know each other. They are not open yet. */
    public static TestChannels overTcp(int count) {
        TestChannels all = new TestChannels(ChannelTiming.DEFAULT);
        List<Integer> ports = Ports.free(count);
        List<String> peers = ports.stream().map(port -> "127.0.0.1:" + port).toList();
        for (int port : ports) {
            all.add(all.options().listenOn("127.0.0.1", port, true).withPeers(peers));
        }
        return all;
    }

    /** Creates this number of channels without sockets. They are not open yet. */
    public static TestChannels inMemory(int count) {
        TestChannels all = new TestChannels(ChannelTiming.FAST);
        for (int i = 0; i < count; i++) {
            all.add(all.options().over(ChannelOptions.Transport.SHARED_LOOPBACK));
        }
        return all;
    }

    /** The options for another node of this cluster. */
    public ChannelOptions options() {
        var usual =
                ChannelOptions.of(clusterName, NodeId.random(), "n" + channels.size(), incarnations.incrementAndGet());
        return copy(usual, usual.advertised(), timing, usual.hostChannel());
    }

    /** Adds a channel, not open yet. */
    public JGroupsChannel add(ChannelOptions options) {
        JGroupsChannel channel = JGroupsChannel.create(
                options, new SplittableRandom(channels.size()), new Threads(options.nodeName(), System::nanoTime));
        channels.add(channel);
        received.add(new Heard());
        ids.add(options.self());
        ports.add(options.listen().port());
        cuts.add(options.self(), channel);
        return channel;
    }

    public TestChannels openAll() {
        IntStream.range(0, channels.size()).forEach(this::open);
        return this;
    }

    public void open(int index) {
        channels.get(index).open(received.get(index));
        channels.get(index).join();
    }

    public JGroupsChannel channel(int index) {
        return channels.get(index);
    }

    public Heard received(int index) {
        return received.get(index);
    }

    public NodeId id(int index) {
        return ids.get(index);
    }

    /** The configured port. */
    public int port(int index) {
        return ports.get(index);
    }

    public int size() {
        return channels.size();
    }

    public String clusterName() {
        return clusterName;
    }

    public Cuts cuts() {
        return cuts;
    }

    /** Whether the view of each of these nodes consists of exactly these nodes. */
    public boolean seeEachOther(int... members) {
        Set<NodeId> expected = IntStream.of(members).mapToObj(this::id).collect(Collectors.toSet());
        return IntStream.of(members)
                .allMatch(member -> received(member).lastView().equals(expected));
    }

    public boolean allSeeAll() {
        return seeEachOther(IntStream.range(0, size()).toArray());
    }

    /** Describes the views of all nodes, for failure messages. */
    public String views() {
        Map<String, Object> all = new TreeMap<>();
        for (int i = 0; i < size(); i++) {
            all.put(
                    "n" + i,
                    received(i).lastView().stream().map(ids::indexOf).sorted().toList());
        }
        return all.toString();
    }

    @Override
    public void close() {
        channels.parallelStream().forEach(JGroupsChannel::close);
    }

    /** Returns a copy with another advertised address. */
    public static ChannelOptions advertising(String host, int port, ChannelOptions options) {
        return copy(
                options,
                Optional.of(new ChannelOptions.Advertised(host, port, Optional.empty())),
                options.timing(),
                options.hostChannel());
    }

    /** Returns a copy that uses the application's own channel. */
    public static ChannelOptions overHostChannel(Object channel, ChannelOptions options) {
        return copy(options, options.advertised(), options.timing(), Optional.of(channel));
    }

    private static ChannelOptions copy(
            ChannelOptions options,
            Optional<ChannelOptions.Advertised> advertised,
            ChannelTiming timing,
            Optional<Object> hostChannel) {
        return new ChannelOptions(
                options.clusterName(),
                options.self(),
                options.nodeName(),
                options.incarnation(),
                options.listen(),
                advertised,
                options.peers(),
                timing,
                options.transport(),
                hostChannel,
                options.keys(),
                options.isInsecure());
    }
}
