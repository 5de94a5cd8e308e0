package io.arewealive.core.alerts;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/** The problems that keep alerts from their receivers. Not thread-safe. */
final class AlertingProblems {
    private static final String SUBJECT = "alerts";

    /** An upgrade may keep one node on the former version for a while, as a way back. */
    private static final Duration UPGRADE_TIME = Duration.ofHours(24);

    /** A refused write is repeated every second. */
    private static final Duration REFUSAL_SHOWN = Duration.ofSeconds(10);

    private Optional<Fact> earlierVersion = Optional.empty();
    private Optional<Fact> refusal = Optional.empty();

    private record Fact(String text, long nanos) {}

    /** Returns whether no node is known to run a version that does not track alerts. */
    boolean areAllUpgraded(ClusterStatus status, long nanos) {
        long sinceNanos = earlierVersion.map(Fact::nanos).orElse(nanos);
        earlierVersion = status.nodes().stream()
                .filter(node -> node.protocol().orElse(Protocol.ALERTS) < Protocol.ALERTS)
                .map(NodeStatus::name)
                .findFirst()
                .map(name -> new Fact(name, sinceNanos));
        return earlierVersion.isEmpty();
    }

    void refused(String cause, long nanos) {
        refusal = Optional.of(new Fact(cause, nanos));
    }

    Stream<Problem> ofRecording(long nanos) {
        return Stream.concat(
                earlierVersion.stream()
                        .map(node -> notRecorded(
                                nanos - node.nanos() < UPGRADE_TIME.toNanos() ? Severity.INFO : Severity.WARNING,
                                node.text() + " runs an earlier version",
                                "complete the upgrade, or delete a node that does not return")),
                refusal.stream()
                        .filter(last -> nanos - last.nanos() < REFUSAL_SHOWN.toNanos())
                        .map(last -> notRecorded(Severity.WARNING, last.text(), "delete records that are not needed")));
    }

    private static Problem notRecorded(Severity severity, String cause, String remedy) {
        return new Problem(
                ProblemCode.ALERTS_NOT_RECORDED,
                severity,
                SUBJECT,
                "receivers get no alerts except for the loss of the quorum, because " + cause,
                remedy);
    }

    static Problem ofReceiver(String name, String cause) {
        return new Problem(
                ProblemCode.RECEIVER_FAILED,
                Severity.WARNING,
                "receiver " + name,
                "alerts cannot be delivered: " + cause,
                "check its server and the settings awa.receivers." + name + "; the delivery is repeated");
    }
}
