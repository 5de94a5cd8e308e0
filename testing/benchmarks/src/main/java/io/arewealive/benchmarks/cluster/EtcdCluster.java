package io.arewealive.benchmarks.cluster;

import static io.arewealive.benchmarks.cluster.EtcdClient.base64;
import static io.arewealive.benchmarks.cluster.EtcdClient.field;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoadResult;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** An etcd cluster of three members, accessed through the HTTP gateway. Elections are detected in the log output of the members. */
public final class EtcdCluster implements AutoCloseable {

    /** The heartbeat interval and election timeout of the members. */
    public enum Timing {
        /** Heartbeats every 100 ms and an election timeout of 1,000 ms. */
        DEFAULT("etcd", ""),
        /** The shortest times that the etcd tuning guide recommends for a round-trip time below a millisecond. */
        TUNED("etcd tuned", "--heartbeat-interval 10 --election-timeout 100");

        private final String label;
        private final String options;

        Timing(String label, String options) {
            this.label = label;
            this.options = options;
        }

        public String label() {
            return label;
        }

        private List<String> options() {
            return options.isEmpty() ? List.of() : List.of(options.split(" ", -1));
        }
    }

    /** A member and its process. */
    public record Member(String name, Path directory, int clientPort, int peerPort, RecordedProcess process) {}

    private record MemberAddress(String name, Path directory, int clientPort, int peerPort) {}

    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    private static final Pattern ELECTED = Pattern.compile("elected leader");
    private static final int BATCH = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final Timing timing;
    private final Path directory;
    private final EtcdClient client = new EtcdClient();
    private final List<Member> members = new ArrayList<>();
    private boolean hasPeerTls;

    public EtcdCluster(BenchmarkContext context, Timing timing) throws IOException {
        this.timing = timing;
        this.directory = context.createDirectory("etcd");
    }

    /** Lets the members talk to each other through TLS. Call before {@link #startAll}. */
    public void usePeerTls() {
        hasPeerTls = true;
    }

    private String peerUrl(int port) {
        return (hasPeerTls ? "https" : "http") + "://127.0.0.1:" + port;
    }

    public void startAll() throws IOException {
        List<MemberAddress> addresses = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            addresses.add(address("n" + i));
        }
        String all = addresses.stream().map(this::formatInitialCluster).collect(Collectors.joining(","));
        for (MemberAddress address : addresses) {
            members.add(start(address, all, "new"));
        }
        awaitHealthy();
    }

    private MemberAddress address(String name) throws IOException {
        return new MemberAddress(name, directory.resolve(name), LoopbackPorts.free(), LoopbackPorts.free());
    }

    private String formatInitialCluster(MemberAddress address) {
        return address.name() + "=" + peerUrl(address.peerPort());
    }

    private Member start(MemberAddress address, String all, String state) throws IOException {
        String clientUrl = "http://127.0.0.1:" + address.clientPort();
        String peerUrl = peerUrl(address.peerPort());
        List<String> command = new ArrayList<>(List.of("etcd", "--name", address.name()));
        command.addAll(List.of("--data-dir", address.directory().resolve("data").toString()));
        command.addAll(List.of("--logger", "zap", "--log-outputs", "stderr"));
        command.addAll(List.of("--listen-client-urls", clientUrl, "--advertise-client-urls", clientUrl));
        command.addAll(List.of("--listen-peer-urls", peerUrl, "--initial-advertise-peer-urls", peerUrl));
        command.addAll(List.of("--initial-cluster", all, "--initial-cluster-state", state));
        command.add("--peer-auto-tls=" + hasPeerTls);
        command.addAll(timing.options());
        RecordedProcess process = RecordedProcess.start("etcd-" + address.name(), address.directory(), command);
        return new Member(address.name(), address.directory(), address.clientPort(), address.peerPort(), process);
    }

    /** Restarts a killed or stopped member and waits until all members are healthy, which requires a leader. */
    public void restart(Member member) throws IOException {
        member.process().close();
        members.remove(member);
        var address = new MemberAddress(member.name(), member.directory(), member.clientPort(), member.peerPort());
        members.add(start(address, formatInitialCluster(address), "existing"));
        awaitHealthy();
    }

    private void awaitHealthy() {
        for (Member member : members) {
            Wait.until(member.name() + " healthy", Duration.ofMillis(20), () -> isHealthy(member));
        }
    }

    private boolean isHealthy(Member member) throws IOException, InterruptedException {
        return client.get(member.clientPort(), "/health").contains("\"true\"");
    }

    /** Returns a launcher of services that each use one member. */
    public LeaderCandidates.Launcher candidates(int leaseSeconds) {
        return i -> {
            List<String> command =
                    JavaPeerCluster.javaCommand(System.getProperty("java.class.path"), EtcdCandidate.class.getName());
            command.addAll(List.of(Integer.toString(members.get(i).clientPort()), Integer.toString(leaseSeconds)));
            return RecordedProcess.start("web-" + (i + 1), directory, command);
        };
    }

    public List<Member> members() {
        return members;
    }

    public Member leader() throws IOException, InterruptedException {
        String leader = field(post(members.get(0), "/v3/maintenance/status", "{}"), "leader");
        for (Member member : members) {
            if (field(post(member, "/v3/maintenance/status", "{}"), "member_id").equals(leader)) {
                return member;
            }
        }
        throw new IllegalStateException("no member is the leader " + leader);
    }

    /** Waits until all other members have logged the election of a leader. Returns the time. */
    public long awaitNewLeader(Member oldLeader, long since) throws InterruptedException {
        long last = since;
        for (Member member : members) {
            if (!member.equals(oldLeader)) {
                last = Math.max(
                        last,
                        member.process()
                                .await(
                                        "elected leader",
                                        since,
                                        line -> ELECTED.matcher(line).find()));
            }
        }
        return last;
    }

    /** Writes this many keys with values of 64 bytes. */
    public void writeKeys(int keys) throws IOException, InterruptedException {
        Member leader = leader();
        String value = base64("v".repeat(64));
        for (int i = 0; i < keys; i += BATCH) {
            var puts = new StringBuilder();
            for (int key = i; key < i + BATCH; key++) {
                puts.append(puts.isEmpty() ? "" : ",")
                        .append("{\"requestPut\":{\"key\":\"")
                        .append(base64("key-" + key))
                        .append("\",\"value\":\"")
                        .append(value)
                        .append("\"}}");
            }
            post(leader, "/v3/kv/txn", "{\"success\":[" + puts + "]}");
        }
    }

    /** Measures puts of 64 bytes to the leader by this many concurrent clients. */
    public LoadResult measureWrites(int clients, int count, int keys) throws IOException, InterruptedException {
        Member leader = leader();
        String value = base64("v".repeat(64));
        return LoadResult.measure(clients, count, n -> put(leader, base64("bench/" + n % keys), value));
    }

    private boolean put(Member leader, String key, String value) {
        try {
            post(leader, "/v3/kv/put", "{\"key\":\"" + key + "\",\"value\":\"" + value + "\"}");
            return true;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Measures the time from the start of an additional member until it has all data. Removes the member afterwards. */
    public JoinTime measureJoin(int round) throws IOException, InterruptedException {
        String last = base64("last-" + round);
        Member leader = leader();
        long revision = Long.parseLong(
                field(post(leader, "/v3/kv/put", "{\"key\":\"" + last + "\",\"value\":\"" + last + "\"}"), "revision"));
        MemberAddress address = address("more-" + round);
        String request = "{\"peerURLs\":[\"" + peerUrl(address.peerPort()) + "\"]}";
        // etcd refuses new members until the others have been connected for some seconds.
        String added = Wait.forValue(
                "the admission of a member",
                Duration.ofMillis(200),
                () -> Optional.of(post(leader, "/v3/cluster/member/add", request)));
        String all = members.stream()
                        .map(member -> member.name() + "=" + peerUrl(member.peerPort()))
                        .collect(Collectors.joining(","))
                + "," + formatInitialCluster(address);
        Member joining = start(address, all, "existing");
        try {
            long end =
                    Wait.until("a new member with all keys", POLL_INTERVAL, () -> isCaughtUp(joining, last, revision));
            long begin = joining.process().startNanos();
            long connected = joining.process()
                    .await("a connection", begin, line -> line.contains("established TCP streaming connection"));
            return new JoinTime(Wait.millis(begin, end), Wait.millis(connected, end));
        } finally {
            String id = field(added.substring(added.indexOf("\"member\"")), "ID");
            Wait.until("the removal of the new member", Duration.ofMillis(200), () -> {
                post(leader(), "/v3/cluster/member/remove", "{\"ID\":\"" + id + "\"}");
                return true;
            });
            joining.process().close();
            awaitHealthy();
        }
    }

    private boolean isCaughtUp(Member member, String key, long revision) throws IOException, InterruptedException {
        return post(member, "/v3/kv/range", "{\"key\":\"" + key + "\"}").contains("\"count\":\"1\"")
                && Long.parseLong(field(post(member, "/v3/maintenance/status", "{}"), "revision")) >= revision;
    }

    private String post(Member member, String path, String body) throws IOException, InterruptedException {
        return client.post(member.clientPort(), path, body, TIMEOUT);
    }

    @Override
    public void close() {
        members.forEach(member -> member.process().close());
    }
}
