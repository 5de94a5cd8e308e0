import io.arewealive.jmx.RemoteAwa;
import io.arewealive.jmx.RemoteServer;
import java.time.Duration;
import java.util.List;

/** Writes often enough that the log and the memory of commands reach their limits in the first third of an hour. */
final class Writer {
    public static void main(String[] args) throws Exception {
        try (var cluster = RemoteAwa.connect(
                List.of(() -> new RemoteServer("127.0.0.1:7091", "writer", "only-for-this-test", false)),
                Duration.ofMinutes(1))) {
            for (long number = 0; ; number++) {
                cluster.keyValue().setText("orders/" + number % 100, Long.toString(number)).orElseThrow();
                Thread.sleep(30);
            }
        }
    }
}
