package io.arewealive.jconsole;

import java.util.List;

/**
 * One status of the cluster, as the text that the tab shows.
 *
 * @param takenAt when the node created the status, by the node's clock
 * @param problems the problems with their remedies, most severe first
 * @param events the recent cluster events, newest first
 */
record ClusterView(
        String takenAt,
        List<ProblemList.Entry> problems,
        Table nodes,
        Table leaderships,
        Table jobs,
        List<String> events) {}
