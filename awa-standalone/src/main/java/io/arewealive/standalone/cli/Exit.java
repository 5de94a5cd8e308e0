package io.arewealive.standalone.cli;

/**
 * Exit codes that scripts rely on. The exit codes of replicated commands are in
 * {@link io.arewealive.standalone.text.Outcomes}, and the exit codes of {@code awa status} are in
 * {@link io.arewealive.status.Health}.
 */
public final class Exit {

    public static final int DONE = 0;
    public static final int FAILED = 1;
    public static final int STATUS_NOT_KNOWN = 3;
    public static final int USAGE = 64;
    public static final int BAD_INPUT = 65;
    public static final int NO_SERVER = 69;
    public static final int NOT_ALLOWED = 77;
    public static final int CONFIGURATION = 78;
    public static final int INTERRUPTED = 130;

    /** The {@code --wait} time has expired, but the operation continues. */
    public static final int NOT_FINISHED = 124;

    private Exit() {}
}
