package io.arewealive.internal;

import io.arewealive.failover.LeadershipStatus;

/** Creates the messages for leader changes, which real nodes and in-memory nodes share. */
public final class LeaderChanges {

    private LeaderChanges() {}

    /**
     * Returns the message of the event that announces a new leader.
     *
     * @param before the previous leader; empty if there was none
     */
    public static String describe(String leadership, String leader, String before) {
        boolean isRegained = leader.equals(before);
        if (leadership.equals(LeadershipStatus.MASTER)) {
            String suffix = isRegained ? " again" : ", replacing " + before;
            return leader + " is the master" + (before.isEmpty() ? "" : suffix);
        }
        String what = " leadership \"" + leadership + "\"";
        if (before.isEmpty()) {
            return leader + " acquired" + what;
        }
        return isRegained ? leader + " regained" + what : leader + " took over" + what + " from " + before;
    }
}
