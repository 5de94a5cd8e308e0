package io.arewealive.core.fleet.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.ask.Answer;
import io.arewealive.ask.Requests;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.io.StringReader;
import java.lang.management.ManagementFactory;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reports the network interfaces and the memory of each host. The reports are not stored. */
public final class HostReport {

    private static final String TOPIC = "awa.host";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long MEBIBYTE = 1L << 20;

    private HostReport() {}

    /** Registers the handler that returns this host's report to other nodes. */
    public static void answer(Requests requests) {
        requests.handle(TOPIC, (from, question) -> local().toString().getBytes(UTF_8));
    }

    /**
     * Returns the reports of all hosts with online nodes, by node name. If a node does not respond in time, its entry
     * contains a "problem" field instead.
     */
    static JsonObject all(Requests requests) throws InterruptedException {
        JsonObjectBuilder all = HeartbeatJson.JSON.createObjectBuilder();
        requests.send(TOPIC, new byte[0], TIMEOUT).stream()
                .sorted(Comparator.comparing(Answer::node))
                .forEach(answer -> all.add(answer.node(), read(answer)));
        return all.build();
    }

    private static JsonObject read(Answer answer) {
        if (answer instanceof Answer.Given given) {
            try (var reader = HeartbeatJson.JSON.createReader(new StringReader(new String(given.bytes(), UTF_8)))) {
                return reader.readObject();
            }
        }
        String why = answer instanceof Answer.Refused refused ? refused.message() : "no answer";
        return HeartbeatJson.JSON.createObjectBuilder().add("problem", why).build();
    }

    /** Returns the report of this host. */
    static JsonObject local() {
        JsonObjectBuilder interfaces = HeartbeatJson.JSON.createObjectBuilder();
        try {
            NetworkInterface.networkInterfaces()
                    .sorted(Comparator.comparing(NetworkInterface::getName))
                    .forEach(each -> interfaces.add(
                            each.getName(),
                            HeartbeatJson.JSON
                                    .createObjectBuilder()
                                    .add("IP", address(each))
                                    .add("STATE", isUp(each) ? "UP" : "DOWN")));
        } catch (SocketException e) {
            // Report no interfaces: there are none, or the system does not list them.
        }
        return HeartbeatJson.JSON
                .createObjectBuilder()
                .add("interfaces", HeartbeatJson.JSON.createArrayBuilder().add(interfaces))
                .add("ram", Long.toString(memory() / MEBIBYTE))
                .build();
    }

    private static String address(NetworkInterface of) {
        List<InetAddress> all = of.inetAddresses().toList();
        return all.stream()
                .filter(Inet4Address.class::isInstance)
                .findFirst()
                .or(() -> all.stream().findFirst())
                .map(InetAddress::getHostAddress)
                .orElse("na");
    }

    private static boolean isUp(NetworkInterface of) {
        try {
            return of.isUp();
        } catch (SocketException e) {
            return false;
        }
    }

    private static long memory() {
        return Optional.of(ManagementFactory.getOperatingSystemMXBean())
                .filter(com.sun.management.OperatingSystemMXBean.class::isInstance)
                .map(com.sun.management.OperatingSystemMXBean.class::cast)
                .map(com.sun.management.OperatingSystemMXBean::getTotalMemorySize)
                .orElse(0L);
    }
}
