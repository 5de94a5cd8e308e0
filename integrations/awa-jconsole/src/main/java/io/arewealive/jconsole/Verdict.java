package io.arewealive.jconsole;

/**
 * The word at the top of the tab. The first three constants are the health of a cluster, in ascending order of
 * severity.
 */
enum Verdict {
    OK,
    WARNING,
    CRITICAL,
    /** The last status is too old to rely on. */
    STALE,
    /** The connection to the JVM is lost. */
    UNREACHABLE,
    /** The JVM does not run the node. */
    NO_NODE,
    /** The status has not arrived yet, or cannot be read. */
    UNKNOWN;

    String title() {
        return name().replace('_', ' ');
    }
}
