package io.arewealive.internal;

import java.util.Optional;

/** The kinds of named things that have problems. The subject of such a problem is the word of its kind, and the name. */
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
    ACTION("action ");

    private final String prefix;

    SubjectKind(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the subject of the thing with this name. */
    public String of(String name) {
        return prefix + name;
    }

    /** Returns the name in a subject; empty if that is of another kind. */
    public Optional<String> nameIn(String subject) {
        return subject.startsWith(prefix) ? Optional.of(subject.substring(prefix.length())) : Optional.empty();
    }

    /** Returns the subject of a scheduled check on one node, which its events name as {@code CHECK/NODE}. */
    public static String ofCheck(String checkAndNode) {
        return "check " + checkAndNode.replaceFirst("/([^/]*)$", " on $1");
    }
}
