package io.arewealive.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/** A web server on loopback that keeps the alerts that it has accepted. */
public final class WebhookServer implements AutoCloseable {
    private static final int ACCEPTED = 204;

    private final HttpServer server;
    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private volatile int status = ACCEPTED;
    private volatile Duration latency = Duration.ZERO;

    public WebhookServer() {
        this(InetAddress.getLoopbackAddress());
    }

    public WebhookServer(InetAddress address) {
        try {
            server = HttpServer.create(new InetSocketAddress(address, 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            int answer = status;
            if (answer == ACCEPTED) {
                bodies.add(body);
            }
            LockSupport.parkNanos(latency.toNanos());
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        server.start();
    }

    public String url() {
        return "http://" + server.getAddress().getAddress().getHostAddress() + ":"
                + server.getAddress().getPort() + "/hooks/secret";
    }

    public void answerWith(int code) {
        status = code;
    }

    public void setFailing(boolean fails) {
        answerWith(fails ? 503 : ACCEPTED);
    }

    public void setLatency(Duration time) {
        latency = time;
    }

    /** Returns state, code and subject of each message. */
    public List<String> alerts() {
        return bodies.stream()
                .map(body -> field(body, "state") + " " + field(body, "code") + " " + field(body, "subject"))
                .toList();
    }

    /** Returns a field of the message with this index. */
    public String field(int index, String name) {
        return field(bodies.get(index), name);
    }

    private static String field(String json, String name) {
        var matcher = Pattern.compile("\"" + name + "\":\"([^\"]*)\"").matcher(json);
        return matcher.find() ? matcher.group(1) : "";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
