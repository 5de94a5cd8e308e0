package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.step.RefusalCause;
import io.arewealive.core.remedy.StartRemedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Counts the refused messages of the last minute by sender and cause.
 *
 * <p>The output is limited, so that unauthenticated peers cannot flood the log or the status. The status shows one
 * problem for each combination of peer and kind of cause, and one shared problem for all combinations beyond {@value
 * #MAX_CAUSES}. The log gets one line per minute for each kind. Called from the node's loop only.
 */
public final class RefusedPeers {

    private static final long RETENTION_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_CAUSES = 16;
    private static final String OTHER_PEERS = "other peers";
    private static final int MAX_TEXT_LENGTH = 300;

    private final Map<String, Refusal> byCause = new LinkedHashMap<>();
    private final Map<String, Report> reportedByKind = new HashMap<>();

    /** The time of the last log line about one kind of cause, and the number of messages refused since then. */
    private record Report(long nanos, long suppressed) {}

    private static final class Refusal {
        private final String from;
        private String why = "";
        private long count;
        private long lastNanos;

        private Refusal(String from) {
            this.from = from;
        }

        private boolean isAboutKeys() {
            return isAboutMissingKeys() || RefusalCause.of(why) == RefusalCause.KEYS;
        }

        private boolean isAboutName() {
            return RefusalCause.of(why) == RefusalCause.ANOTHER_NAME;
        }

        private boolean isAboutUser() {
            return RefusalCause.of(why) == RefusalCause.ANOTHER_USER;
        }

        private boolean isAboutVersion() {
            return RefusalCause.of(why) == RefusalCause.OLD_VERSION;
        }

        private boolean isAboutMissingKeys() {
            return RefusalCause.of(why) == RefusalCause.NO_KEYS;
        }

        private String remedy(Wording wording, boolean isAlone, boolean isJoined) {
            String note = wording.name(StartRemedies.copyKeysNote());
            if (isAboutMissingKeys()) {
                return "set awa.security.keystore on this node to the keys of its cluster" + note
                        + ", or identify the sender";
            }
            if (isAboutVersion()) {
                return "stop all nodes that run the older version, and upgrade them; their data remains readable";
            }
            if (isAboutUser()) {
                return "if it is a node of this cluster, run all nodes as one user, or give them keys"
                        + " (awa.security.keystore); awa.security.insecure=true admits every user of this host";
            }
            if (isAboutKeys() && isAlone) {
                return "copy cluster.p12 and cluster.password to this node from one in the cluster" + note
                        + "; a server with keys reloads them within seconds, without a restart";
            }
            if (isAboutName() && isJoined && !isAlone) {
                return "find out what runs there; it has the address of a node of this cluster";
            }
            if (isAboutName()) {
                return "set awa.cluster on this node to the name of its cluster, or correct awa.join; then start it again";
            }
            if (RefusalCause.of(why) == RefusalCause.ANOTHER_CLUSTER) {
                return "two clusters have this name: rename one of them (awa.cluster), or stop the servers of"
                        + " the one that should not exist, and " + wording.name(StartRemedies.joinWithoutData());
            }
            if (RefusalCause.of(why) == RefusalCause.JOIN) {
                return "correct that instance, which usually needs its own awa.node.name; until it has joined, it runs no jobs or leader tasks";
            }
            if (RefusalCause.of(why) == RefusalCause.BUSY) {
                return "find out which program opens these connections, and block it if it is no node of this cluster";
            }
            return isAboutKeys()
                    ? "give that node the cluster's cluster.p12, or identify the sender"
                    : "check which cluster and which version that process belongs to";
        }
    }

    /** Records a refused message. Returns a line for the log if one is due. */
    public Optional<String> add(String from, String why, long nowNanos) {
        expire(nowNanos);
        String peer = host(from);
        String cause = peer + " " + kind(why);
        if (!byCause.containsKey(cause) && byCause.size() >= MAX_CAUSES) {
            peer = OTHER_PEERS;
            cause = OTHER_PEERS;
        }
        String shown = peer;
        Refusal refusal = byCause.computeIfAbsent(cause, unused -> new Refusal(shown));
        refusal.why = why.length() > MAX_TEXT_LENGTH ? why.substring(0, MAX_TEXT_LENGTH) + "..." : why;
        refusal.count++;
        refusal.lastNanos = nowNanos;
        return logLine(host(from) + ": " + refusal.why, kind(why), nowNanos);
    }

    private Optional<String> logLine(String last, String kind, long nowNanos) {
        Report lastReport = reportedByKind.get(kind);
        if (lastReport != null && nowNanos - lastReport.nanos() < RETENTION_NANOS) {
            reportedByKind.put(kind, new Report(lastReport.nanos(), lastReport.suppressed() + 1));
            return Optional.empty();
        }
        reportedByKind.put(kind, new Report(nowNanos, 0));
        return Optional.of(
                lastReport == null || lastReport.suppressed() == 0
                        ? "refused a message from " + last
                        : "refused " + (lastReport.suppressed() + 1)
                                + " messages since the last such line, the last one from " + last);
    }

    /**
     * Adds the problems to show in the status.
     *
     * @param isAlone whether this node hears no other node, so that its own keys are probably wrong
     * @param isJoined whether this node is in a cluster
     */
    public void problems(List<Problem> found, Wording wording, long nowNanos, boolean isAlone, boolean isJoined) {
        expire(nowNanos);
        for (Refusal refusal : byCause.values()) {
            String repetitions = refusal.count > 1 ? " (" + refusal.count + " times)" : "";
            found.add(new Problem(
                    ProblemCode.MESSAGES_REFUSED,
                    Severity.WARNING,
                    "network",
                    "refused messages from " + refusal.from + ": " + refusal.why + repetitions,
                    refusal.remedy(wording, isAlone, isJoined)));
        }
    }

    /**
     * Returns the problem for an isolated node if it refuses a peer, or a peer refuses it, because of different keys,
     * cluster names, users or versions.
     */
    Optional<Problem> mismatch(Wording wording) {
        return byCause.values().stream()
                .filter(refusal -> refusal.isAboutKeys()
                        || refusal.isAboutName()
                        || refusal.isAboutUser()
                        || refusal.isAboutVersion())
                .map(refusal -> new Problem(
                        ProblemCode.NODE_ISOLATED,
                        Severity.WARNING,
                        "network",
                        "cannot communicate with " + refusal.from + ": " + refusal.why,
                        refusal.remedy(wording, true, false)))
                .findFirst();
    }

    /** Returns whether messages from this host are refused because of its keys. */
    public boolean hasOtherKeys(String host) {
        return byCause.values().stream().anyMatch(refusal -> refusal.isAboutKeys() && refusal.from.equals(host));
    }

    private void expire(long nowNanos) {
        for (Iterator<Refusal> each = byCause.values().iterator(); each.hasNext(); ) {
            if (nowNanos - each.next().lastNanos > RETENTION_NANOS) {
                each.remove();
            }
        }
    }

    /** Returns the kind of a cause: its text up to the first colon. */
    private static String kind(String why) {
        int end = why.indexOf(':');
        return end < 0 ? why.substring(0, Math.min(why.length(), 40)) : why.substring(0, end);
    }

    /** Returns the sender's address without the port, which differs for each connection. */
    private static String host(String from) {
        return from.length() > MAX_TEXT_LENGTH
                ? from.substring(0, MAX_TEXT_LENGTH)
                : from.replaceFirst(":[0-9]{1,5}$", "");
    }
}
