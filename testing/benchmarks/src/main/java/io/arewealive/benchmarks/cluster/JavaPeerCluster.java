package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of processes that use the library of a peer. Each process prints its membership view whenever it changes. */
public final class JavaPeerCluster implements AutoCloseable {

    /**
     * A peer and its configuration.
     *
     * @param label the name in the reports
     * @param mainClass the class that runs a member
     * @param configuration the last argument of that class: {@code shipped} or {@code tuned}
     */
    public record PeerType(String label, String mainClass, String configuration) {}

    public static final PeerType HAZELCAST = new PeerType("Hazelcast", "HazelcastPeer", "shipped");
    public static final PeerType JGROUPS = new PeerType("JGroups tuned", "JGroupsPeer", "tuned");
    public static final PeerType HAZELCAST_LOCK = new PeerType("Hazelcast", "HazelcastCandidate", "shipped");
    public static final PeerType HAZELCAST_LOCK_TUNED = new PeerType("Hazelcast tuned", "HazelcastCandidate", "tuned");

    static final String PACKAGE = "io.arewealive.benchmarks.peers.";

    private static final String VIEW = "VIEW ";
    /** JGroups opens a second port at this distance from the first. */
    private static final int SECOND_PORT_OFFSET = 100;

    private final BenchmarkContext context;
    private final PeerType type;
    private final List<Integer> ports = new ArrayList<>();
    private final List<RecordedProcess> members = new ArrayList<>();

    public JavaPeerCluster(BenchmarkContext context, PeerType type, int size) throws IOException {
        this.context = context;
        this.type = type;
        for (int i = 0; i < size; i++) {
            ports.add(LoopbackPorts.freePair(SECOND_PORT_OFFSET));
        }
    }

    public void startAll() throws IOException, InterruptedException {
        for (int i = 0; i < ports.size(); i++) {
            members.add(start(i));
            awaitReady(members.get(i));
        }
        awaitHealthy();
    }

    /** Starts a process for the i-th member. */
    public RecordedProcess start(int i) throws IOException {
        List<String> command = javaCommand(context.options().peers() + "/*", PACKAGE + type.mainClass());
        command.addAll(List.of(memberName(i), Integer.toString(ports.get(i)), seeds(), type.configuration()));
        return RecordedProcess.start(memberName(i), context.createDirectory("peer"), command);
    }

    /** Returns the command that runs a class as an application that uses the library would. The caller may append arguments. */
    public static List<String> javaCommand(String classPath, String mainClass) {
        return new ArrayList<>(
                List.of("java", "-Xmx256m", "-Djava.net.preferIPv4Stack=true", "-cp", classPath, mainClass));
    }

    /** Kills the i-th member if it is still running, and starts it again. */
    public void restart(int i) throws IOException, InterruptedException {
        members.get(i).close();
        members.set(i, start(i));
        awaitHealthy();
    }

    public List<RecordedProcess> members() {
        return members;
    }

    public long awaitReady(RecordedProcess member) throws InterruptedException {
        return member.await("READY", member.startNanos(), "READY"::equals);
    }

    /** Waits until all survivors have a view without the victim. Returns the time. */
    public static long awaitRemoved(List<RecordedProcess> survivors, RecordedProcess victim, long since)
            throws InterruptedException {
        long last = since;
        for (RecordedProcess survivor : survivors) {
            last = Math.max(
                    last,
                    survivor.await(
                            "a view without " + victim.name(),
                            since,
                            line -> line.startsWith(VIEW) && !memberNames(line).contains(victim.name())));
        }
        return last;
    }

    public void awaitHealthy() {
        Wait.until(
                "a view of all members of " + type.label(),
                java.time.Duration.ofMillis(20),
                () -> members.stream()
                        .allMatch(member -> memberNames(member.lastLine(VIEW)).size() == ports.size()));
    }

    private static List<String> memberNames(String view) {
        return view.isEmpty()
                ? List.of()
                : List.of(view.substring(VIEW.length()).split(" ", -1));
    }

    private static String memberName(int i) {
        return "n" + (i + 1);
    }

    private String seeds() {
        return IntStream.range(0, ports.size())
                .mapToObj(i -> Integer.toString(ports.get(i)))
                .collect(Collectors.joining(","));
    }

    @Override
    public void close() {
        members.forEach(RecordedProcess::close);
    }
}
