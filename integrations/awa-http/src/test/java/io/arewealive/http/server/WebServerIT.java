package io.arewealive.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.http.Response;
import io.arewealive.http.StatusHandler;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class WebServerIT {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final ConnectionLimits FEW = new ConnectionLimits(8, Duration.ofMinutes(10));
    private static final String LAST = " HTTP/1.1\r\nConnection: close\r\n\r\n";
    private static final StatusHandler ECHO = request -> switch (request.path()) {
        case "/large" -> Response.text(200, "x".repeat(8 << 20));
        case "/fail" -> throw new IllegalStateException("secret");
        default -> Response.text(200, request.path() + " " + request.query());
    };

    private final List<Socket> clients = new ArrayList<>();
    private TestServer server;

    @AfterEach
    void close() throws IOException {
        server.close();
        for (Socket client : clients) {
            client.close();
        }
    }

    @Test
    void servesSeveralRequestsOnOneConnection() throws IOException {
        start(FEW);

        String responses = exchange(
                "HEAD /a HTTP/1.1\r\n\r\nGET /b%20%C3%BC?c=%20 HTTP/1.1\r\n\r\nOPTIONS http://localhost/d HTTP/1.0\r\n\r\n");

        assertEquals(3, responses.split("200 OK", -1).length - 1, responses);
        assertFalse(responses.contains("/a"), responses);
        assertTrue(responses.contains("\r\n\r\n/b ü c=%20\n") && responses.endsWith("\r\n\r\n/d \n"), responses);
    }

    @Test
    void hidesFailureOfHandlerAndContinues() throws IOException {
        start(FEW);

        String responses = exchange("GET /fail HTTP/1.1\r\n\r\nGET /next" + LAST);

        assertTrue(
                responses.startsWith("HTTP/1.1 500") && responses.endsWith("/next \n") && !responses.contains("secret"),
                responses);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"GET /%zz" + LAST, "GET /a b" + LAST, "nonsense\r\n\r\n", "GET / HTTP/1.1\r\nno colon\r\n\r\n"})
    void refusesMalformedRequest(String request) throws IOException {
        start(FEW);

        assertTrue(exchange(request).matches("(?s)HTTP/1.1 400.*"));
    }

    @Test
    void refusesRequestThatIsTooLargeWithoutWaitingForItsEnd() throws IOException {
        start(FEW);

        assertClosed(send("GET /" + "a".repeat(2 * ConnectionLimits.LINE_LENGTH)));
        assertClosed(send("GET / HTTP/1.1\r\n" + "A: b\r\n".repeat(ConnectionLimits.HEADERS + 2)));
        assertClosed(send("GET / HTTP/1.1\r\nA: b\r\n" + " folded\r\n".repeat(ConnectionLimits.LINE_LENGTH / 4)));
        assertClosed(send("GET / HTTP/1.1\r\nContent-Length: 1000000000\r\n\r\n"));
        assertClosed(send("POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HT", "GET / HTTP/1.1\r\n\r\n", "GET /large HTTP/1.1\r\n\r\n"})
    void respondsWhileSlowClientsUseAllConnections(String slowRequest) throws IOException {
        start(FEW);
        for (int i = 0; i < 2 * FEW.connections(); i++) {
            send(slowRequest);
        }

        assertTrue(exchange("GET /health" + LAST).endsWith("/health \n"));
        assertTrue(server.liveThreads() <= FEW.connections() + 1, server.liveThreads() + " threads");
    }

    @Test
    void keepsConnectionsOfOtherAddressesDuringFlood() throws IOException {
        start(FEW);
        Socket other = connect("127.0.0.2");
        for (int i = 0; i < 3 * FEW.connections(); i++) {
            send("");
        }
        exchange("GET /" + LAST);

        other.getOutputStream().write(("GET /still" + LAST).getBytes(UTF_8));

        assertTrue(read(other).endsWith("/still \n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HT", "GET / HTTP/1.1\r\n\r\n"})
    void closesConnectionWhoseTimeIsUp(String request) throws IOException {
        start(new ConnectionLimits(8, Duration.ofMillis(100)));

        assertClosed(send(request));
    }

    @Test
    void leavesNothingBehindAfterClose() throws IOException {
        start(FEW);
        Socket waiting = send("GET / HT");
        send("GET /large HTTP/1.1\r\n\r\n");
        exchange("GET /" + LAST);

        server.close();

        assertClosed(waiting);
        assertThrows(ConnectException.class, () -> send(""));
        await().atMost(Duration.ofSeconds(5))
                .until(() -> server.liveThreads() == 0); // idle threads would end after 10 s
    }

    private void start(ConnectionLimits limits) throws IOException {
        server = new TestServer(Ports.free(), ECHO, limits);
    }

    private Socket connect(String from) throws IOException {
        var socket = new Socket(Proxy.NO_PROXY);
        clients.add(socket);
        socket.setReceiveBufferSize(64 << 10);
        socket.setSoTimeout((int) PATIENCE.toMillis());
        socket.bind(new InetSocketAddress(from, 0));
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
        return socket;
    }

    private Socket send(String request) throws IOException {
        Socket socket = connect("127.0.0.1");
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private String exchange(String request) throws IOException {
        return read(send(request));
    }

    private static String read(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    /** Fails with a timeout if the connection stays open. */
    private static void assertClosed(Socket socket) throws IOException {
        try {
            read(socket);
        } catch (SocketException reset) {
            // The server has closed it with unread data.
        }
    }
}
