package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.ServiceInfo;
import io.arewealive.core.fleet.service.ServiceRecord;
import io.arewealive.core.remedy.Advice;
import io.arewealive.core.remedy.Remedies;
import io.arewealive.core.remedy.Wording;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Prevents a group of services from getting a second master. A group consists of the services with the same kind and
 * cluster. An unresponsive master still counts as a master, because it may only be partitioned, or may come back as a
 * master. Has no side effects.
 *
 * @param states the service states by key, with the current roles
 * @param actions the queued actions, in ascending order
 */
public record MasterRules(Map<String, ServiceRecord> states, Collection<Action> actions) {

    /**
     * The reason why the role of a service must not change now, and advice for the operator. A refused action stores
     * only the reason.
     */
    public record Objection(String reason, Advice remedy) {}

    /** Returns advice for an operator on how to fix a group that has several masters. */
    public static String severalMastersRemedy(Wording wording) {
        return "demote all but one: " + wording.name(Remedies.demote("NAME"))
                + "; if they are independent, give them different values of awa.services.NAME.cluster";
    }

    /** Describes a group with several masters. */
    public static String severalMasters(List<String> names) {
        return String.join(", ", names) + " are masters of the same group";
    }

    /** Returns the queued promotions and demotions in the given service's group. */
    public List<Action> roleChanges(String key) {
        return actions.stream()
                .filter(action -> action.order().type().role().isPresent()
                        && isSameGroup(key, action.order().key()))
                .toList();
    }

    /**
     * Returns the reason why a master switch to the given service must not be queued; empty if the switch is allowed.
     */
    public Optional<Objection> switchRefusal(String key) {
        List<String> masters = otherMasters(key);
        if (masters.size() > 1) {
            return Optional.of(new Objection(severalMasters(masters), MasterRules::severalMastersRemedy));
        }
        return roleChanges(key).stream()
                .filter(action -> action.order().counterpart().isPresent() || action.mayHavePromoted())
                .findFirst()
                .map(open -> objection("another master change is in progress", open));
    }

    /** Returns the reason why the given service must not be promoted now; empty if the promotion is allowed. */
    public Optional<Objection> promoteRefusal(String key) {
        return roleChanges(key).stream()
                .filter(action ->
                        action.mayHavePromoted() && !action.order().key().equals(key))
                .findFirst()
                .map(open -> objection(open.order().name() + " may be the master", open))
                .or(() -> otherMasters(key).stream().findFirst().map(master -> demoteFirst(master, key)));
    }

    private Objection demoteFirst(String master, String key) {
        String reason = master + " is the master, and must be demoted first";
        return switchRefusal(key)
                .map(other -> new Objection(reason + "; " + other.reason(), other.remedy()))
                .orElseGet(() ->
                        new Objection(reason, Advice.of("to replace it: ", Remedies.switchMaster(Level.nameIn(key)))));
    }

    /**
     * Returns a description of what a promote action is waiting for, such as "for action 7". These rules cannot decide
     * whether the action may run until the wait is over. The result is empty if there is nothing to wait for, or if the
     * action is not a promote action.
     */
    Optional<String> waitsFor(Action action) {
        if (action.order().type() != ActionType.PROMOTE) {
            return Optional.empty();
        }
        String key = action.order().key();
        if (!states.containsKey(key)) { // the service's group is unknown until the first probe
            return Optional.of("for the first probe of " + action.order().name());
        }
        List<String> masters = otherMasters(key);
        return roleChanges(key).stream()
                .filter(other -> other.is(ActionState.RUNNING)
                        || (other.is(ActionState.WAITING)
                                && other.id() < action.id()
                                && other.order().type() == ActionType.DEMOTE
                                && masters.contains(other.order().name())))
                .findFirst()
                .map(other -> "for action " + other.id());
    }

    private static Objection objection(String beginning, Action open) {
        String reason =
                beginning + ": action " + open.id() + ", " + open.order().text();
        return open.isStuck()
                ? new Objection(
                        reason + ", failed", wording -> open.order().type().remedy(open.id(), wording))
                : new Objection(reason + ", is not complete", Advice.of("see ", Remedies.listActions()));
    }

    public boolean isMaster(String key) {
        ServiceRecord record = states.get(key);
        return record != null && record.info().role().equals(ServiceInfo.MASTER);
    }

    /** Returns the keys of the other services in the group of a service. */
    public List<String> group(String key) {
        return states.keySet().stream()
                .filter(other -> !other.equals(key) && isSameGroup(key, other))
                .sorted()
                .toList();
    }

    /** If the given service is a master in a named cluster, returns the name of another master in the same group. */
    public Optional<String> rival(String key) {
        return isMaster(key) && isInCluster(key) ? otherMasters(key).stream().findFirst() : Optional.empty();
    }

    /**
     * Returns true if the service has a cluster name. Services without a cluster name may have the same kind by chance,
     * without being related.
     */
    boolean isInCluster(String key) {
        ServiceRecord record = states.get(key);
        return record != null && !record.info().cluster().isEmpty();
    }

    private List<String> otherMasters(String key) {
        return group(key).stream().filter(this::isMaster).map(Level::nameIn).toList();
    }

    public boolean isSameGroup(String key, String otherKey) {
        ServiceRecord one = states.get(key);
        ServiceRecord other = states.get(otherKey);
        return one != null
                && other != null
                && one.info().kind().equals(other.info().kind())
                && one.info().cluster().equals(other.info().cluster());
    }
}
