package io.arewealive.core.packages.agents;

import io.arewealive.core.process.ExitDescriptions;
import io.arewealive.core.process.NodeExec;
import io.arewealive.core.process.ProgramCall;
import io.arewealive.exec.Execution;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * A watchdog device, which resets the host unless it is written to regularly. A named pipe can replace it for testing.
 *
 * @param timeout how long the device waits for a write
 */
public record WatchdogDevice(Path path, Duration timeout) {
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);
    private static final int TYPE_MASK = 0xF000;
    private static final int NAMED_PIPE = 0x1000;
    private static final int CHARACTER_DEVICE = 0x2000;

    /**
     * Returns how long after the last permitted write to the device the watchdog has certainly reset the host. The
     * result includes the watchdog timeout twice, because closing the device counts as one more write.
     */
    public Duration resetTime() {
        return timeout.multipliedBy(2).plusSeconds(1);
    }

    /**
     * Opens the device, sets its timeout and disarms it.
     *
     * @throws IOException if the device cannot protect a package; the message contains the reason and the remedy
     */
    public void prepare(NodeExec exec) throws IOException, InterruptedException {
        if (!Files.isWritable(path)) {
            throw new IOException(
                    "it is missing, or the server may not write to it; load its driver or softdog, and run the server as root");
        }
        int type = (Integer) Files.getAttribute(path, "unix:mode") & TYPE_MASK;
        if (type == NAMED_PIPE) {
            String unused = run(exec, "the write to the pipe", "/bin/sh", "-c", "printf V >\"$0\"", path.toString());
            return;
        }
        String name = String.valueOf(path.toRealPath().getFileName());
        Path attributes = Path.of("/sys/class/watchdog", name.equals("watchdog") ? "watchdog0" : name);
        if (type != CHARACTER_DEVICE || !Files.exists(attributes.resolve("nowayout"))) {
            throw new IOException(
                    "it is not a watchdog device listed in /sys/class/watchdog; correct awa.packages.watchdog");
        }
        if (!Files.readString(attributes.resolve("nowayout")).strip().equals("0")) {
            throw new IOException("it could never be disarmed; load its driver with nowayout=0");
        }
        String flags = run(
                exec,
                "wdctl",
                "wdctl",
                "--settimeout",
                Long.toString(timeout.toSeconds()),
                "--oneline",
                path.toString());
        if (!flags.contains("MAGICCLOSE")) {
            throw new IOException("it is disarmed when a process crashes; use another device, or softdog");
        }
        String seconds = Files.readString(attributes.resolve("timeout")).strip();
        if (!seconds.equals(Long.toString(timeout.toSeconds()))) {
            throw new IOException(
                    "it does not support the timeout; set awa.packages.watchdog.timeout=" + seconds + "s");
        }
    }

    private static String run(NodeExec exec, String what, String... command) throws IOException, InterruptedException {
        Execution execution = exec.runUnrecorded(
                "watchdog", ProgramCall.of(List.of(command), CALL_TIMEOUT).forPackage());
        if (!execution.isDone()) {
            throw new IOException(what + " " + ExitDescriptions.describe(execution));
        }
        return execution.out();
    }
}
