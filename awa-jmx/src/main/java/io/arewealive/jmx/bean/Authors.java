package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Parameter;

/**
 * Determines the author of a write, which is the name that the audit trail records. The caller passes the author as an
 * argument. In the launcher, access control prefixes that author with the caller's role.
 */
final class Authors {

    private static final String NAME = "author";
    private static final String UNNAMED = "operator";

    private Authors() {}

    static Parameter parameter() {
        return Parameter.text(NAME, "Who is making the request, for the audit trail. Empty for " + UNNAMED + ".");
    }

    /**
     * Returns a view of the cluster whose writes are attributed to the author in the arguments, or to {@code operator}
     * if no author is given.
     */
    static Cluster withAuthor(Cluster cluster, Arguments arguments) {
        boolean isGiven = arguments.has(NAME)
                && !arguments.text(NAME).isEmpty()
                && !arguments.text(NAME).equals(ConsoleDefaults.JCONSOLE_TEXT);
        return cluster.by(isGiven ? arguments.text(NAME) : UNNAMED);
    }
}
