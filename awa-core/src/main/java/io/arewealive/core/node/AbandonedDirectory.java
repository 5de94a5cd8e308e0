package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.nio.file.Path;

/**
 * The data directory that an empty node has left behind in another working directory. The node may join a cluster, but
 * must not form one.
 */
record AbandonedDirectory(String node, Path path) {

    /** Returns the failure of a node that can only form a cluster. */
    StartException refusal() {
        return new StartException(StartException.Reason.REFUSED, message() + "; " + remedy());
    }

    /** Returns the problem of a node that waits for a running cluster. */
    Problem problem() {
        return new Problem(ProblemCode.FORMATION_WAITS, Severity.WARNING, node, message(), remedy());
    }

    private String message() {
        return node + " does not form a new cluster, because its data directory is empty, and its previous data"
                + " directory " + path + " still has the cluster's data";
    }

    private String remedy() {
        return "unless it can join a running cluster, restart it with awa.data=" + path
                + "; only if you want an empty cluster, delete that directory and restart it";
    }
}
