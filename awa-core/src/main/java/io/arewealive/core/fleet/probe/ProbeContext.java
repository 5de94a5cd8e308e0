package io.arewealive.core.fleet.probe;

import io.arewealive.core.process.NodeExec;
import io.arewealive.heartbeat.Probe;
import io.arewealive.status.ClusterStatus;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/**
 * Gives probes access to the node that they run on.
 *
 * @param exec runs programs
 * @param files the files that probes may access
 * @param status the cluster as observed by the node
 */
public record ProbeContext(NodeExec exec, AccessibleFiles files, Supplier<ClusterStatus> status) {

    /**
     * Limits the files that probes may access.
     *
     * @param roots the directories that contain all accessible files
     * @param maxBytes the maximum size of a file that is searched for a text, in bytes
     */
    public record AccessibleFiles(List<Path> roots, long maxBytes) {

        public AccessibleFiles {
            roots = List.copyOf(roots);
        }
    }

    /** A probe that needs the context. */
    interface ContextAware {
        void setContext(ProbeContext house);
    }

    /** Passes this context to the probe if it needs one, and returns the probe. */
    public Probe initialize(Probe probe) {
        if (probe instanceof ContextAware guest) {
            guest.setContext(this);
        }
        return probe;
    }
}
