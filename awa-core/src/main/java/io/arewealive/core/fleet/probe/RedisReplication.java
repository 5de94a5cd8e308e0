package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.settings.ServiceSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;

/**
 * Reads the replication state of a Redis server with {@code INFO replication}. The state is unknown if the server
 * refuses the command.
 */
public final class RedisReplication implements ReplicationProbe.Source {

    private static final int MAX_BYTES = 64 << 10;

    private final String host;
    private final int port;
    private final byte[] request;

    public RedisReplication(ServiceSettings settings) {
        this.host = settings.find("host").orElse("127.0.0.1");
        this.port = Integer.parseInt(settings.port());
        String login = settings.find("password")
                .map(password -> settings.find("user")
                        .map(user -> encode("AUTH", user, password))
                        .orElseGet(() -> encode("AUTH", password)))
                .orElse("");
        // Append QUIT, so that the server closes the connection and thereby marks the end of its responses.
        this.request = (login + encode("INFO", "replication") + encode("QUIT")).getBytes(UTF_8);
    }

    private static String encode(String... words) {
        var command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append('$')
                    .append(word.getBytes(UTF_8).length)
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        return command.toString();
    }

    @Override
    public ReplicationState read(Duration timeout) throws IOException {
        int millis = Math.toIntExact(timeout.toMillis());
        for (InetAddress address : InetAddress.getAllByName(host)) {
            try (var socket = new Socket()) {
                socket.connect(new InetSocketAddress(address, port), millis);
                socket.setSoTimeout(millis);
                socket.getOutputStream().write(request);
                return parse(new String(socket.getInputStream().readNBytes(MAX_BYTES), UTF_8)
                        .lines()
                        .toList());
            } catch (ConnectException e) {
                // Try the next address, as a normal client would.
            }
        }
        return ReplicationState.UNKNOWN;
    }

    private static ReplicationState parse(List<String> info) {
        if (info.contains("role:slave")) { // Redis reports the link as up only after the initial sync
            return info.contains("master_link_status:up")
                    ? ReplicationState.REPLICATING
                    : ReplicationState.DISCONNECTED;
        }
        return info.contains("role:master") ? ReplicationState.PRIMARY : ReplicationState.UNKNOWN;
    }
}
