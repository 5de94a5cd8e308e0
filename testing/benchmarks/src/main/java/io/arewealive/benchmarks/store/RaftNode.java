package io.arewealive.benchmarks.store;

import io.arewealive.benchmarks.harness.LoadResult;
import io.arewealive.benchmarks.workload.CommandLoop;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftMachine;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftTiming;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.storage.log.FileLog;
import io.arewealive.core.storage.log.LogOptions;
import io.arewealive.core.storage.log.RealDisk;
import io.arewealive.node.NodeId;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A node that consists only of the Raft implementation and its log files, connected by plain sockets. Shows what a write costs without the
 * rest of AWA. Executes the commands {@code write CLIENTS COUNT} and {@code leads}, which returns whether this node is the leader.
 *
 * <p>Arguments: the index of this node, from 0; the ports of all nodes, separated by commas; the data directory.
 */
public final class RaftNode {

    private static final int MAX_BATCH_SIZE = 1_024;
    private static final Bytes PAYLOAD = Bytes.owning(new byte[96]); // a key and a value of 64 bytes
    private static final RaftTiming TIMING = new RaftTiming(
            Duration.ofMillis(160),
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            Duration.ofMillis(20),
            Duration.ofMillis(70),
            Duration.ofMillis(500),
            256 << 10,
            16,
            8_192,
            256 << 20,
            100);

    private final int self;
    private final List<Integer> ports;
    private final FileLog log;
    private final RaftMachine machine;
    private final BlockingQueue<RaftInput> inputs = new LinkedBlockingQueue<>();
    private final BlockingQueue<RaftEffect.Persist> persistQueue = new LinkedBlockingQueue<>();
    private final Map<NodeId, BlockingQueue<Bytes>> sendQueues = new HashMap<>();
    private final Map<Long, CompletableFuture<Boolean>> pendingByToken = new ConcurrentHashMap<>();
    private final Map<Long, CompletableFuture<Boolean>> pendingByIndex = new HashMap<>();
    private final AtomicLong lastToken = new AtomicLong();
    private final BlockingQueue<Bytes> undeliverable = new LinkedBlockingQueue<>();
    private volatile boolean isLeader;

    private RaftNode(int self, List<Integer> ports, FileLog log, RecoveredState recovered) {
        this.self = self;
        this.ports = ports;
        this.log = log;
        this.machine = new RaftMachine(id(self), TIMING, recovered, new SplittableRandom(self + 1), System.nanoTime());
    }

    /** Starts the node and executes commands until stdin is closed. */
    public static void main(String... args) throws IOException, InterruptedException {
        int self = Integer.parseInt(args[0]);
        List<Integer> ports =
                Arrays.stream(args[1].split(",", -1)).map(Integer::valueOf).toList();
        Path directory = Files.createDirectories(Path.of(args[2]));
        FileLog log = FileLog.open(new RealDisk(directory), LogOptions.standard(), System::nanoTime);
        var voters =
                IntStream.range(0, ports.size()).mapToObj(RaftNode::id).collect(Collectors.toCollection(TreeSet::new));
        var meta = new SnapshotMeta(1, 1, Membership.of(voters));
        log.installSnapshot(new RaftEffect.PersistSnapshot(0, meta, Bytes.EMPTY, true));
        var recovered = new RecoveredState(new HardState(1, Optional.empty()), 1, meta, Bytes.EMPTY, List.of());
        var node = new RaftNode(self, ports, log, recovered);
        node.start();
        CommandLoop.run(node::handleCommand);
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(0, number + 1));
    }

    private String handleCommand(String... arguments) throws InterruptedException {
        return arguments[0].equals("leads")
                ? Boolean.toString(isLeader)
                : LoadResult.measure(Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]), n -> write())
                        .format();
    }

    private boolean write() {
        long token = lastToken.incrementAndGet();
        var done = new CompletableFuture<Boolean>();
        pendingByToken.put(token, done);
        inputs.add(new RaftInput.Propose(token, PAYLOAD));
        return done.join();
    }

    private void start() throws IOException {
        var listener = new ServerSocket(ports.get(self), 16, InetAddress.getLoopbackAddress());
        startThread("accept", () -> {
            while (true) {
                Socket connection = listener.accept();
                startThread("in", () -> receive(connection));
            }
        });
        for (int peer = 0; peer < ports.size(); peer++) {
            if (peer != self) {
                int port = ports.get(peer);
                BlockingQueue<Bytes> queue = new LinkedBlockingQueue<>();
                sendQueues.put(id(peer), queue);
                startThread("out", () -> send(port, queue));
            }
        }
        startThread("log", this::persist);
        startThread("loop", this::runStateMachine);
    }

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    private static void startThread(String name, Task task) {
        var thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException e) {
                        // the peer has disconnected
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                name);
        thread.setDaemon(true);
        thread.start();
    }

    private void receive(Socket connection) throws IOException {
        connection.setTcpNoDelay(true);
        try (var in = new DataInputStream(new BufferedInputStream(connection.getInputStream(), 64 << 10))) {
            NodeId from = id(in.readInt());
            while (true) {
                byte[] bytes = new byte[in.readInt()];
                in.readFully(bytes);
                RaftMessage message = RaftCodec.read(new WireReader(Bytes.owning(bytes)));
                inputs.add(new RaftInput.Received(from, message));
            }
        }
    }

    private void send(int port, BlockingQueue<Bytes> queue) throws IOException, InterruptedException {
        Socket socket = connect(port);
        try (var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream(), 64 << 10))) {
            out.writeInt(self);
            while (true) {
                Bytes next = queue.take();
                for (Bytes each = next; each != null; each = queue.poll()) {
                    out.writeInt(each.length());
                    out.write(each.array());
                }
                out.flush();
            }
        }
    }

    private static Socket connect(int port) throws InterruptedException {
        while (true) {
            try {
                var socket = new Socket(InetAddress.getLoopbackAddress(), port);
                socket.setTcpNoDelay(true);
                return socket;
            } catch (IOException e) {
                Thread.sleep(10); // the peer does not accept connections yet
            }
        }
    }

    private void persist() throws InterruptedException {
        List<RaftEffect.Persist> batch = new ArrayList<>();
        while (true) {
            batch.add(persistQueue.take());
            persistQueue.drainTo(batch);
            log.persist(batch);
            inputs.add(new RaftInput.Persisted(batch.get(batch.size() - 1).sequence()));
            batch.clear();
        }
    }

    private void runStateMachine() throws InterruptedException {
        List<RaftInput> batch = new ArrayList<>();
        while (true) {
            RaftInput first = inputs.poll(machine.deadlineNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (first != null) {
                batch.add(first);
                inputs.drainTo(batch, MAX_BATCH_SIZE);
            }
            batch.add(new RaftInput.Tick());
            machine.step(batch, System.nanoTime()).forEach(this::execute);
            batch.clear();
        }
    }

    private void execute(RaftEffect effect) {
        if (effect instanceof RaftEffect.Persist persist) {
            persistQueue.add(persist);
        } else if (effect instanceof RaftEffect.Send send) {
            var out = new WireWriter();
            RaftCodec.write(out, send.message());
            sendQueues.getOrDefault(send.to(), undeliverable).add(out.toBytes());
        } else if (effect instanceof RaftEffect.Apply apply) {
            for (Entry entry : apply.entries()) {
                CompletableFuture<Boolean> done = pendingByIndex.remove(entry.index());
                if (done != null) {
                    done.complete(true);
                }
            }
        } else if (effect instanceof RaftEffect.Accepted accepted) {
            Optional.ofNullable(pendingByToken.remove(accepted.token()))
                    .ifPresent(done -> pendingByIndex.put(accepted.index(), done));
        } else if (effect instanceof RaftEffect.Dropped dropped) {
            Optional.ofNullable(pendingByToken.remove(dropped.token())).ifPresent(done -> done.complete(false));
        } else if (effect instanceof RaftEffect.RoleChanged role) {
            isLeader = role.role() == RaftRole.LEADER;
        }
    }
}
