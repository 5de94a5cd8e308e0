package io.arewealive.core.packages.agents;

import java.util.Map;

/** The exit codes of the OCF resource agent API 1.1. */
public final class OcfCodes {
    public static final int SUCCESS = 0;
    public static final int NOT_RUNNING = 7;
    public static final int DEGRADED = 190;

    /** The exit codes that mean that the agent cannot work on this host. 126 and 127 come from the shell. */
    private static final Map<Long, String> UNUSABLE = Map.of(
            2L,
            "invalid parameter",
            3L,
            "action not implemented",
            4L,
            "insufficient privileges",
            5L,
            "not installed",
            6L,
            "not configured",
            126L,
            "agent not executable",
            127L,
            "agent not installed");

    private static final Map<Long, String> OTHERS =
            Map.of(7L, "not running", 8L, "promoted", 9L, "failed while promoted", 190L, "degraded");

    private OcfCodes() {}

    public static boolean isUnusable(long code) {
        return UNUSABLE.containsKey(code);
    }

    /** Returns an exit code with its meaning, for example {@code 7 (not running)}. */
    public static String describe(long code) {
        return code + " (" + UNUSABLE.getOrDefault(code, OTHERS.getOrDefault(code, "failed")) + ")";
    }
}
