package io.arewealive.internal;

import java.util.Optional;

/**
 * The kinds of named objects that can have problems. The subject of such a problem consists of a prefix for the kind,
 * followed by the name, as in {@code package db}.
 */
public enum SubjectKind {
    /** A scheduled job. */
    JOB("schedule "),
    /** A failover package. */
    PACKAGE("package "),
    /** A monitored service. */
    SERVICE("service "),
    /** A monitored machine. */
    MACHINE("instance "),
    /** An action, named by its id. */
    ACTION("action "),
    /** A health check of the application, on all instances that publish it. */
    HEALTH_CHECK("health check ");

    private final String prefix;

    SubjectKind(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the subject for the object with this name. */
    public String of(String name) {
        return prefix + name;
    }

    /** Returns the name in a subject, or empty if the subject is of another kind. */
    public Optional<String> nameIn(String subject) {
        return subject.startsWith(prefix) ? Optional.of(subject.substring(prefix.length())) : Optional.empty();
    }

    /**
     * Converts the event subject of a scheduled check, {@code CHECK/NODE}, to its problem subject,
     * {@code check CHECK on NODE}.
     */
    public static String ofCheck(String checkAndNode) {
        return "check " + checkAndNode.replaceFirst("/([^/]*)$", " on $1");
    }
}
