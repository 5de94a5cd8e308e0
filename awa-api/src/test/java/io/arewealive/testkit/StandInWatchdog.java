package io.arewealive.testkit;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A named pipe that behaves like a watchdog device: once it is fed, it runs a command unless it is fed again or disarmed in time. */
public final class StandInWatchdog implements AutoCloseable {
    private static final String SCRIPT = """
            mkfifo "$0" && exec 3<>"$0"
            while :; do
              if read -r -N 1 -t "$1" byte <&3; then
                if [ "$byte" = V ]; then rm -f "$0.armed"; else : >"$0.armed"; fi
              elif [ -e "$0.armed" ]; then
                eval "$2"; mv "$0.armed" "$0.reset"
              fi
            done
            """;

    private final Path device;
    private final Process process;

    public StandInWatchdog(Path device, Duration timeout, String reset) throws IOException {
        this.device = device;
        this.process = new ProcessBuilder(
                        "bash", "-c", SCRIPT, device.toString(), Long.toString(timeout.toSeconds()), reset)
                .start();
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(device));
    }

    public boolean isArmed() {
        return Files.exists(Path.of(device + ".armed"));
    }

    public boolean hasReset() {
        return Files.exists(Path.of(device + ".reset"));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
