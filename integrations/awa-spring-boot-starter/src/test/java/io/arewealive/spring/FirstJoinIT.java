package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.Awa;
import io.arewealive.http.Request;
import io.arewealive.http.StatusHandler;
import io.arewealive.status.Role;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;

/** The readiness of instances with the settings of the StatefulSet in the samples. */
class FirstJoinIT {

    @TempDir
    private Path volumes;

    @AutoClose
    private final Applications applications = new Applications();

    private final List<Integer> ports = Ports.free(3);

    @Test
    void podWithEmptyVolumeIsReadyWhenItVotesAndThenStaysReady() {
        var first = pod(0, "disk-0");
        assertReadiness(first, "OUT_OF_SERVICE", 503);
        var second = pod(1, "disk-1");
        var third = pod(2, "disk-2");
        List.of(first, second, third).forEach(FirstJoinIT::awaitReadyVoter);

        // Two hosts are drained. One pod keeps its volume.
        third.close();
        second.close();
        awaiting().until(() -> !first.getBean(Awa.class).status().quorum());
        assertReadiness(first, "UP", 200);
        third = pod(2, "empty");
        var replacement = third;
        awaiting()
                .during(Duration.ofSeconds(1))
                .until(() -> readiness(replacement).equals("OUT_OF_SERVICE"));

        second = pod(1, "disk-1");
        awaitReadyVoter(third);

        // The replacement can now stand in for another pod.
        second.close();
        awaiting().until(() -> replacement.getBean(Awa.class).status().quorum());

        // A pod that restarts with its volume needs no quorum.
        third.close();
        first.close();
        var restarted = pod(0, "disk-0");
        awaiting().until(() -> readiness(restarted).equals("UP"));
        assertFalse(restarted.getBean(Awa.class).status().quorum());
    }

    @Test
    void indicatorIsOffByDefault() {
        assertFalse(applications.start(List.of(), "awa.first=true").containsBean("awaJoinHealthIndicator"));
    }

    private ConfigurableApplicationContext pod(int number, String volume) {
        return applications.start(
                List.of(),
                "management.health.awajoin.enabled=true",
                "awa.node.name=orders-" + number,
                "awa.node.port=" + ports.get(number),
                "awa.join=" + ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")),
                "awa.expected-instances=3",
                "awa.node.lifetime=permanent",
                "awa.node.replace=true",
                "awa.data=" + volumes.resolve(volume));
    }

    private static void awaitReadyVoter(ConfigurableApplicationContext pod) {
        awaiting().until(() -> readiness(pod).equals("UP"));
        Awa awa = pod.getBean(Awa.class);
        assertEquals(
                List.of(true),
                awa.status().nodes().stream()
                        .filter(node -> node.id().equals(awa.id()))
                        .map(node -> node.role() == Role.VOTER || node.role() == Role.LEADER)
                        .toList());
    }

    private static void assertReadiness(ConfigurableApplicationContext pod, String health, int httpStatus) {
        assertEquals(health, readiness(pod));
        assertEquals(
                httpStatus,
                StatusHandler.of(pod.getBean(Awa.class))
                        .handle(new Request("GET", "/joined", "", Map.of()))
                        .status());
    }

    private static String readiness(ConfigurableApplicationContext pod) {
        return pod.getBean("awaJoinHealthIndicator", HealthIndicator.class)
                .health()
                .getStatus()
                .getCode();
    }
}
