package io.arewealive.core.fleet.service;

import io.arewealive.event.EventType;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The levels of monitored resources. */
public enum Level {
    /** Programs that are probed. */
    SERVICES("service/", EventType.SERVICE),
    /** The instances that services run on, such as virtual machines. */
    INSTANCES("instance/", EventType.INSTANCE),
    /** Scheduled checks, each performed by every node for itself. */
    CHECKS("check/", EventType.CHECK);

    private final String directory;
    private final EventType event;

    Level(String directory, EventType event) {
        this.directory = directory;
        this.event = event;
    }

    /** Finds a level by its {@link #word}. */
    public static Optional<Level> find(String word) {
        return Arrays.stream(values())
                .filter(level -> level.word().equals(word))
                .findFirst();
    }

    /** Returns the level of a resource by its key. */
    public static Level of(String key) {
        return Arrays.stream(values())
                .filter(level -> key.startsWith(level.directory))
                .findFirst()
                .orElse(SERVICES);
    }

    /** Returns {@code services}, {@code instances} or {@code checks}, as in commands and events. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the singular of {@link #word}. */
    public String singular() {
        return directory.substring(0, directory.length() - 1);
    }

    /** Returns the key that identifies a resource, such as {@code service/web}. */
    public String key(String name) {
        return directory + name;
    }

    /** Returns the name of a resource by its key. */
    public static String nameIn(String key) {
        return key.substring(key.indexOf('/') + 1);
    }

    /** Returns the type of the events that report changes on this level. */
    EventType event() {
        return event;
    }
}
