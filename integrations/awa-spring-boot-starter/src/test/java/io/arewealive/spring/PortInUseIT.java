package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;

import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PortInUseIT {

    @AutoClose
    private final Applications applications = new Applications();

    @Test
    void applicationStartsAndTakesTheHttpPortAfterThePreviousInstance() {
        int port = Ports.free();
        var previous = applications.start(List.of(), "awa.first=true", "awa.http.port=" + port);
        applications.start(List.of(), Applications.joining(previous), "awa.http.port=" + port);

        previous.close();

        awaiting().ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            try (var status = URI.create("http://127.0.0.1:" + port + "/status.json")
                    .toURL()
                    .openStream()) {
                return new String(status.readAllBytes(), StandardCharsets.UTF_8).contains("\"viewer\":\"web-2\"");
            }
        });
    }
}
