package io.arewealive.core.alerts.rules;

import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decides which {@link DirectAlerts} this node sends to one receiver. Not thread-safe. */
public final class DirectDelivery {

    private static final long EPOCH = 1;

    private final Severity minimum;
    private final Delivery delivery = new Delivery();
    /** The alerts that the receiver may still consider open, by id. */
    private final Map<String, Alert> sent = new LinkedHashMap<>();

    private AlertBacklog backlog;
    private Set<String> inDoubt = Set.of();
    /**
     * This node does not send the transitions up to and including this number, for example because it left them to
     * another node.
     */
    private long skipped;

    private boolean isSender;

    /**
     * This node's direct alerts, and the facts that decide whether to send them.
     *
     * @param isFirst whether this node ranks first among the online nodes that know these alerts and have this receiver
     * @param inDoubt the ids of the alerts that may turn out to be false alarms, now that the quorum is back
     * @param falseAlarms the ids of the quorum-loss alerts during which the other nodes kept the quorum
     */
    public record Input(AlertLog log, boolean isFirst, Set<String> inDoubt, Set<String> falseAlarms) {}

    DirectDelivery(Severity minimum) {
        this.minimum = minimum;
        this.backlog = new AlertBacklog(AlertLog.EMPTY, EPOCH, minimum);
    }

    /** Records that the previous process has already sent the alert that {@link DirectAlerts#restore} restores. */
    void restore(Alert alert) {
        sent.put(alert.id(), alert);
        skipped = 1;
        isSender = true;
    }

    /**
     * Updates the backlog from the current direct alerts.
     *
     * <p>This node becomes the sender for an outage as soon as it ranks first while a message is pending. It then stays
     * the sender until the last message of that outage, even if it no longer ranks first. This ensures that every alert
     * is followed by its recovery message.
     */
    void follow(Input input) {
        AlertLog log = input.log();
        List<Alert> wanted = log.alerts().stream()
                .filter(each -> !input.falseAlarms().contains(each.id()) || sent.containsKey(each.id()))
                .toList();
        backlog = new AlertBacklog(new AlertLog(log.last(), log.dropped(), wanted), EPOCH, minimum);
        inDoubt = input.inDoubt();
        delivery.follow(new Position(EPOCH, skipped), backlog);
        isSender |= input.isFirst() && delivery.isPending(backlog);
        if (log.open().isEmpty() && !isPending()) {
            isSender = false;
            skipped = log.last();
            sent.clear();
        }
    }

    boolean isPending() {
        return isSender && delivery.isPending(backlog);
    }

    Optional<Delivery.Step> next(long nowNanos, Instant now) {
        return sent.keySet().containsAll(inDoubt)
                ? delivery.next(backlog, 0, Long.MAX_VALUE, nowNanos, now)
                : Optional.empty();
    }

    void mayHaveArrived(Delivery.Step step) {
        step.notice().transitions().stream().filter(Alert::isOpen).forEach(alert -> sent.put(alert.id(), alert));
    }

    void delivered(Delivery.Step step) {
        delivery.delivered(step);
        mayHaveArrived(step);
        step.notice().transitions().stream().filter(alert -> !alert.isOpen()).forEach(alert -> sent.remove(alert.id()));
    }

    /** Returns the latest sent alert for which the receiver has not yet received a recovery message. */
    Optional<Alert> unresolved() {
        return sent.values().stream().reduce((earlier, later) -> later);
    }
}
