package io.arewealive.core.fleet.action;

import io.arewealive.core.fleet.service.Level;
import java.util.Optional;

/**
 * An action type and its target.
 *
 * @param level the level of the target
 * @param type the type of the action
 * @param name the name of the service or the instance
 * @param counterpart the other service in a master switch: the new master for a demote, or the old master for a promote
 */
public record ActionOrder(Level level, ActionType type, String name, Optional<String> counterpart) {

    /** Creates an order that is not part of a master switch. */
    public ActionOrder(Level level, ActionType actionType, String name) {
        this(level, actionType, name, Optional.empty());
    }

    /** Returns the key that identifies the target. */
    public String key() {
        return level.key(name);
    }

    /** Returns a description for messages, such as {@code start web}. */
    public String text() {
        return type.word() + " " + (level == Level.INSTANCES ? "instance " : "") + name;
    }
}
