package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.catalina.startup.Tomcat;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.web.servlet.ServletContextInitializer;

class StatusServletIT {

    private final Applications applications = new Applications();
    private final HttpClient client =
            HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    private final int port = Ports.free();

    @AfterEach
    void close() {
        applications.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"awa.http.enabled=true", "awa.http.path=", "awa.http.path=/awa awa.http.enabled=false"})
    void mountsNothingUnlessConfigured(String properties) {
        var context = applications.start(List.of(), ("awa.first=true " + properties).split(" ", -1));

        assertEquals(Map.of(), context.getBeansOfType(ServletContextInitializer.class));
    }

    @Test
    void servesPageAndProbesFromTomcat(@TempDir Path home) throws Exception {
        var context = applications.start(List.of(), "awa.first=true", "awa.master=true", "awa.http.path=/ops/awa");
        var tomcat = new Tomcat();
        tomcat.setBaseDir(home.toString());
        tomcat.setPort(port);
        tomcat.getConnector().setProperty("address", "127.0.0.1");
        tomcat.addContext("/shop", home.toString())
                .addServletContainerInitializer(
                        (none, servlets) ->
                                context.getBean(ServletContextInitializer.class).onStartup(servlets),
                        null);
        tomcat.start();
        try {
            awaiting().until(() -> send(request("/ready?majority")).statusCode() == 200);
            awaiting()
                    .until(() -> send(request("/master").method("OPTIONS", HttpRequest.BodyPublishers.noBody()))
                                    .statusCode()
                            == 200);
            assertEquals(404, send(request("/leadership/a%20b")).statusCode());

            HttpResponse<String> page = send(request(""));
            assertEquals("/shop/ops/awa/", page.uri().getPath());
            assertTrue(page.body().contains("<title>✓ "), page.body());
            awaiting().until(() -> {
                String tag = send(request("/")).headers().firstValue("ETag").orElseThrow();
                return send(request("/").header("If-None-Match", tag)).statusCode() == 304;
            });
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/shop/ops/awa" + path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
