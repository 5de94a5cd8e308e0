package io.arewealive.core.alerts.receivers;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.arewealive.core.settings.ReceiverSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A web server on loopback whose responses a test chooses. */
final class HttpReceiver implements AutoCloseable {

    record Request(String method, String target, Headers headers, String body) {}

    record Reply(int status, String body, String retryAfter) {
        static final Reply OK = new Reply(200, "ok", "");
    }

    final List<Request> requests = new CopyOnWriteArrayList<>();
    volatile Function<Request, Reply> replies = request -> Reply.OK;
    private final HttpServer server;

    HttpReceiver() throws IOException {
        this(HttpServer.create(), 0);
    }

    HttpReceiver(HttpServer server, int port) throws IOException {
        this.server = server;
        server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", exchange -> {
            var request = new Request(
                    exchange.getRequestMethod(),
                    exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders(),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            requests.add(request);
            Reply reply = replies.apply(request);
            exchange.getResponseHeaders().add("Retry-After", reply.retryAfter());
            exchange.sendResponseHeaders(reply.status(), 0);
            exchange.getResponseBody().write(reply.body().getBytes(UTF_8));
            exchange.close();
        });
        server.start();
    }

    static ReceiverChannel channel(Map<String, String> settings) {
        var receiver = new ReceiverSettings("ops", settings);
        return WebhookChannel.of(receiver, new HttpSender(receiver, InstantSource.system(), text -> text));
    }

    String address() {
        return "127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
