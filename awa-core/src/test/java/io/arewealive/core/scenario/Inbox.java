package io.arewealive.core.scenario;

import io.arewealive.core.alerts.AlertReceiver;
import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.alerts.rules.SendResult;
import io.arewealive.internal.show.Words;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A receiver of alerts in a {@link Scenario}. */
public final class Inbox {

    final List<Notice> notices = new ArrayList<>();

    /** The node of each attempt, also of those that have failed. */
    final List<String> senders = new ArrayList<>();

    final Set<String> unreachableFrom = new HashSet<>();
    boolean hangs;
    boolean isHeartbeat;
    /** The answer to each attempt; null to accept the message. */
    SendResult failure;

    private final String name;
    private final Severity minimum;

    Inbox(String name, Severity minimum) {
        this.name = name;
        this.minimum = minimum;
    }

    AlertReceiver on(String node) {
        return new AlertReceiver() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Severity minimum() {
                return minimum;
            }

            @Override
            public boolean isHeartbeat() {
                return isHeartbeat;
            }

            @Override
            public void send(Notice notice, Consumer<SendResult> then) {
                senders.add(node);
                if (unreachableFrom.contains(node)) {
                    then.accept(SendResult.failed("no route"));
                } else if (failure != null) {
                    then.accept(failure);
                } else if (!hangs) {
                    notices.add(notice);
                    then.accept(SendResult.DELIVERED);
                }
            }
        };
    }

    boolean hasMessages() {
        return !notices.isEmpty();
    }

    Alert last() {
        return ((Notice.Transition) notices.get(notices.size() - 1)).alert();
    }

    /** Returns the messages since the last call, such as {@code critical service-down service web, ended service web}. */
    public String take() {
        String all = toString();
        notices.clear();
        return all;
    }

    @Override
    public String toString() {
        return notices.stream().map(Inbox::describe).collect(Collectors.joining(", "));
    }

    private static String describe(Notice notice) {
        if (notice instanceof Notice.Summary summary) {
            return summary.open().size() + " open after "
                    + (summary.isComplete() ? summary.transitions().size() + " changes" : "a gap");
        }
        Alert alert = ((Notice.Transition) notice).alert();
        Problem problem = alert.report().problem();
        return alert.end()
                .map(end -> Words.of(end.reason()) + " " + problem.subject())
                .orElse(describe(problem));
    }

    static String describe(Problem problem) {
        return problem.severity().word() + " " + problem.code().word() + " " + problem.subject();
    }
}
