package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Level;
import java.util.Optional;

/**
 * The condition that an action waits for: a resource at a given address must be in a given state.
 *
 * @param level the level of the resource
 * @param ip the address of the resource; empty for any address
 * @param state the required state, as in {@link io.arewealive.heartbeat.StateCode#text}
 * @param name the name of the resource; empty for any resource at the address
 */
public record ActionCondition(Level level, String ip, String state, Optional<String> name) {

    /** Creates a condition for any resource at an address. */
    public ActionCondition(Level level, String ip, String state) {
        this(level, ip, state, Optional.empty());
    }

    boolean appliesTo(String key, String host) {
        return Level.of(key) == level
                && (ip.isEmpty() || ip.equals(host))
                && name.filter(wanted -> !wanted.equals(Level.nameIn(key))).isEmpty();
    }

    /** Returns a description for messages, such as {@code the instance at 10.0.0.102 is running}. */
    public String text() {
        return "the " + level.singular() + name.map(its -> " " + its).orElse("") + (ip.isEmpty() ? "" : " at " + ip)
                + " is " + state;
    }
}
