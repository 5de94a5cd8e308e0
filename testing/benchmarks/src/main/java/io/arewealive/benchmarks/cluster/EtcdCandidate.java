package io.arewealive.benchmarks.cluster;

import static io.arewealive.benchmarks.cluster.EtcdClient.base64;
import static io.arewealive.benchmarks.cluster.EtcdClient.field;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.time.Duration;

/**
 * An etcd client that campaigns in an election, as {@code etcdctl elect} does; see
 * {@link LeaderCandidates}.
 *
 * <p>Arguments: the client port of its etcd member, and the requested lease in seconds. Exits when stdin is closed.
 */
public final class EtcdCandidate {

    private static final String ELECTION = "acting";
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CAMPAIGN_TIMEOUT = Duration.ofHours(1);

    private final EtcdClient client = new EtcdClient();
    private final int port;
    private final int leaseSeconds;
    private volatile String lease = "";

    /** Like the other candidates, this one does not act when its lease may have expired. */
    private volatile long validUntilNanos;

    private EtcdCandidate(int port, int leaseSeconds) {
        this.leaseSeconds = leaseSeconds;
        this.port = port;
    }

    /** Runs the client until stdin is closed. */
    public static void main(String... args) throws IOException, InterruptedException {
        var candidate = new EtcdCandidate(Integer.parseInt(args[0]), Integer.parseInt(args[1]));
        start("renewals", candidate::renewLease);
        start("campaign", candidate::campaign);
        candidate.awaitAllCandidates();
        System.out.println("READY");
        while (System.in.read() >= 0) {
            // input is ignored
        }
        System.exit(0);
    }

    private static void start(String name, BenchmarkContext.Task task) {
        new Thread(
                        () -> {
                            try {
                                task.run();
                            } catch (Exception e) {
                                e.printStackTrace();
                                System.exit(1);
                            }
                        },
                        name)
                .start();
    }

    private void campaign() throws IOException, InterruptedException {
        while (true) {
            validUntilNanos = leaseEndFromNow();
            lease = field(post("/v3/lease/grant", "{\"TTL\":\"" + leaseSeconds + "\"}", REQUEST_TIMEOUT), "ID");
            post(
                    "/v3/election/campaign",
                    "{\"name\":\"" + base64(ELECTION) + "\",\"lease\":\"" + lease + "\",\"value\":\"" + base64("me")
                            + "\"}",
                    CAMPAIGN_TIMEOUT);
            while (!lease.isEmpty()) {
                if (System.nanoTime() - validUntilNanos < 0) {
                    LeaderActivity.report();
                } else {
                    Thread.sleep(1);
                }
            }
        }
    }

    private void renewLease() throws IOException, InterruptedException {
        while (true) {
            Thread.sleep(leaseSeconds * 1_000L / 3); // like the client of etcd
            String current = lease;
            if (current.isEmpty()) {
                continue;
            }
            long endNanos = leaseEndFromNow();
            if (field(post("/v3/lease/keepalive", "{\"ID\":\"" + current + "\"}", REQUEST_TIMEOUT), "TTL")
                    .isEmpty()) {
                lease = "";
            } else {
                validUntilNanos = endNanos;
            }
        }
    }

    private long leaseEndFromNow() {
        return System.nanoTime() + Duration.ofSeconds(leaseSeconds).toNanos();
    }

    /** Waits until three candidates have a key in the election. */
    private void awaitAllCandidates() {
        String all = "{\"key\":\"" + base64(ELECTION + "/") + "\",\"range_end\":\"" + base64(ELECTION + "0")
                + "\",\"count_only\":true}";
        Wait.until(
                "three candidates",
                Duration.ofMillis(20),
                () -> field(post("/v3/kv/range", all, REQUEST_TIMEOUT), "count").equals("3"));
    }

    private String post(String path, String body, Duration timeout) throws IOException, InterruptedException {
        return client.post(port, path, body, timeout);
    }
}
