package io.arewealive.snmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the Nagios plugin through relays that drop datagrams. */
@SuppressWarnings("try") // agents only need to be open
@EnabledOnOs(OS.LINUX)
class CheckAwaPacketLossIT {

    private static final Path PLUGIN =
            Path.of("../awa-standalone/src/dist/bin/check_awa").toAbsolutePath();
    private static final String USER = "-u monitor -a SHA-256 -A auth-secret -x AES -X priv-secret";

    private final int port = UdpPorts.free();
    private final ExampleNode awa = ExampleNode.threeNodes()
            .with("awa.snmp.port", Integer.toString(port))
            .withUser("monitor", "auth-secret", "priv-secret");

    /** The plugin reads the status and then the problems, and discovers the engine ID before each of them. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void lostRequestDoesNotChangeTheResult(int lost) throws Exception {
        try (var agent = new SnmpExtension().open(awa);
                var relay = new Relay(port, number -> number == lost)) {
            Tool check = check(address(relay), 9);

            assertEquals(1, check.exitCode(), check::out);
            assertTrue(relay.sent() > lost, "the lost request must be repeated");
        }
    }

    @Test
    void retriesAtTheSecondServerIfTheFirstIsSilent() throws Exception {
        try (var agent = new SnmpExtension().open(awa);
                var silent = new Relay(port, number -> true);
                var lossy = new Relay(port, number -> number == 1)) {
            Tool check = check(address(silent) + "," + address(lossy), 9);

            assertEquals(1, check.exitCode(), check::out);
        }
    }

    @Test
    void givesUpOnEachSilentServerAfterThreeAttempts() throws Exception {
        try (var first = new Relay(port, number -> true);
                var second = new Relay(port, number -> true)) {
            Tool check = check(address(first) + "," + address(second), 1);

            assertEquals(3, check.exitCode(), check::out);
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertEquals(List.of(3, 3), List.of(first.sent(), second.sent())));
        }
    }

    private static String address(Relay relay) {
        return "127.0.0.1:" + relay.port();
    }

    private static Tool check(String hosts, int seconds) throws Exception {
        String command = PLUGIN + " -H " + hosts + " -t " + seconds + " --max-age 600 -w offline=1 " + USER;
        return Tool.run(command.split(" ", -1));
    }
}
