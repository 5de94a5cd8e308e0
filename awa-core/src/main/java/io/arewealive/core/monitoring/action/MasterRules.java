package io.arewealive.core.monitoring.action;

import io.arewealive.core.monitoring.service.Level;
import io.arewealive.core.monitoring.service.ServiceInfo;
import io.arewealive.core.monitoring.service.ServiceRecord;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a group of services, those with the same kind and cluster, from getting a second master. A master that does not respond still
 * counts: it may only be cut off, or return in its role. Has no side effects.
 *
 * @param states the states by key, with the current roles
 * @param actions the queued actions, in ascending order
 */
public record MasterRules(Map<String, ServiceRecord> states, Collection<Action> actions) {

    /** What to do about a group with several masters. */
    public static final String SEVERAL_MASTERS_REMEDY = "demote all but one: awa services demote NAME; if they are"
            + " independent, give them different values of awa.services.NAME.cluster";

    /** Describes a group with several masters. */
    public static String severalMasters(List<String> names) {
        return String.join(", ", names) + " are masters of the same group";
    }

    /** Returns the queued actions that promote or demote a service in the group of the service with this key. */
    public List<Action> roleChanges(String key) {
        return actions.stream()
                .filter(action -> action.order().type().role().isPresent()
                        && isSameGroup(key, action.order().key()))
                .toList();
    }

    /** Returns why no switch to the service with this key may be queued; empty if it may. */
    public Optional<String> switchRefusal(String key) {
        List<String> masters = otherMasters(key);
        if (masters.size() > 1) {
            return Optional.of(severalMasters(masters) + "; " + SEVERAL_MASTERS_REMEDY);
        }
        return roleChanges(key).stream()
                .filter(action -> action.order().counterpart().isPresent() || action.mayHavePromoted())
                .findFirst()
                .map(open -> "another change of the master is open: " + describe(open));
    }

    /** Returns why the service with this key must not be promoted now; empty if it may. */
    public Optional<String> promoteRefusal(String key) {
        return roleChanges(key).stream()
                .filter(action ->
                        action.mayHavePromoted() && !action.order().key().equals(key))
                .findFirst()
                .map(open -> open.order().name() + " may be the master: " + describe(open))
                .or(() -> otherMasters(key).stream()
                        .findFirst()
                        .map(master -> master + " is the master, and must be demoted first; "
                                + switchRefusal(key)
                                        .orElse("to replace it: awa services switch " + Level.nameIn(key))));
    }

    /** Returns what a promote waits for before it is known whether it may run; empty for other actions. */
    Optional<String> waitsFor(Action action) {
        if (action.order().type() != ActionType.PROMOTE) {
            return Optional.empty();
        }
        String key = action.order().key();
        if (!states.containsKey(key)) { // its group is not known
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

    private static String describe(Action open) {
        return "action " + open.id() + ", " + open.order().text()
                + (open.isStuck()
                        ? ", went wrong; " + open.order().type().remedy(open.id())
                        : ", is not complete; see awa action list");
    }

    private List<String> otherMasters(String key) {
        return states.entrySet().stream()
                .filter(each -> each.getValue().info().role().equals(ServiceInfo.MASTER))
                .map(Map.Entry::getKey)
                .filter(other -> !other.equals(key) && isSameGroup(key, other))
                .map(Level::nameIn)
                .sorted()
                .toList();
    }

    private boolean isSameGroup(String key, String otherKey) {
        ServiceRecord one = states.get(key);
        ServiceRecord other = states.get(otherKey);
        return one != null
                && other != null
                && one.info().kind().equals(other.info().kind())
                && one.info().cluster().equals(other.info().cluster());
    }
}
