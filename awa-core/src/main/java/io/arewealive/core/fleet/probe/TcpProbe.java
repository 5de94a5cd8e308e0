package io.arewealive.core.fleet.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.core.fleet.service.ServiceHosts;
import io.arewealive.heartbeat.Probe;
import io.arewealive.heartbeat.ProbeProvider;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.part.PartSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Connects to a port; can also send a line and check the response. */
public final class TcpProbe implements ObservingProbe {

    private static final int SSH = 22;
    private static final int MAX_BYTES = 64 << 10;
    private static final int MAX_QUOTED = 60;
    private static final String PONG = "+PONG";

    /** Matches the messages with which Redis and memcached refuse a connection when they have too many clients. */
    private static final Pattern TOO_MANY_CLIENTS =
            Pattern.compile("-ERR max number of clients|ERROR Too many open connections");

    private final String host;
    private final int port;
    private final Optional<String> send;
    private final List<String> expected;
    private final StateCode silent;

    /**
     * Creates a probe.
     *
     * @param expected the response must contain one of these texts; if there are none, a successful connection is
     *     sufficient
     */
    private TcpProbe(String host, int port, Optional<String> send, List<String> expected, StateCode silent) {
        this.host = host;
        this.port = port;
        this.send = send;
        this.expected = expected;
        this.silent = silent;
    }

    /** Creates a probe that checks the banner of the SSH server at an address. */
    public static Probe ssh(String host) {
        return ssh(host, SSH);
    }

    private static Probe ssh(String host, int port) {
        return new TcpProbe(host, port, Optional.empty(), List.of("SSH-"), StateCode.SILENT);
    }

    private static String host(PartSettings settings) {
        return settings.find("host").orElse("127.0.0.1");
    }

    /** Probes any server that accepts TCP connections. */
    public static final class Plain implements ProbeProvider {
        @Override
        public String kind() {
            return "tcp";
        }

        @Override
        public Probe create(PartSettings settings) {
            return new TcpProbe(
                    host(settings),
                    Integer.parseInt(settings.require("port")),
                    settings.find("send"),
                    settings.find("expect").stream().toList(),
                    StateCode.SILENT);
        }
    }

    /** Checks the banner of an SSH server. */
    public static final class Ssh implements ProbeProvider {
        @Override
        public String kind() {
            return "ssh";
        }

        @Override
        public Probe create(PartSettings settings) {
            return ssh(
                    host(settings), settings.find("port").map(Integer::parseInt).orElse(SSH));
        }
    }

    /** Requests the version of a memcached server. */
    public static final class Memcached implements ProbeProvider {
        @Override
        public String kind() {
            return "memcached";
        }

        @Override
        public Probe create(PartSettings settings) {
            int port = settings.find("port").map(Integer::parseInt).orElse(11_211);
            return new TcpProbe(
                    host(settings), port, Optional.of("version"), List.of("VERSION "), StateCode.MEMCACHED_SILENT);
        }
    }

    /** Sends a PING to a Redis server. A server that asks for a password also counts as running. */
    public static final class Redis implements ProbeProvider {
        @Override
        public String kind() {
            return "redis";
        }

        @Override
        public Probe create(PartSettings settings) {
            int port = settings.find("port").map(Integer::parseInt).orElse(6_379);
            return new TcpProbe(host(settings), port, Optional.of("PING"), List.of(PONG, "-NOAUTH"), StateCode.SILENT);
        }
    }

    @Override
    public StateCode silent() {
        return silent;
    }

    @Override
    public boolean examinesOwnHost() {
        return ServiceHosts.isLoopback(host);
    }

    @Override
    public Observation observe(Instant now, Duration timeout) throws IOException {
        InetAddress[] addresses;
        try {
            addresses = InetAddress.getAllByName(host);
        } catch (UnknownHostException e) {
            throw new UnknownHostException("the name " + host + " is not known");
        }
        for (int i = 0; ; i++) {
            try {
                return probe(new InetSocketAddress(addresses[i], port), Math.toIntExact(timeout.toMillis()));
            } catch (ConnectException e) { // try the next address, as a normal client would
                if (i == addresses.length - 1) {
                    throw e;
                }
            }
        }
    }

    private Observation probe(InetSocketAddress address, int millis) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(address, millis);
            if (send.isEmpty() && expected.isEmpty()) {
                return Observation.HEALTHY;
            }
            socket.setSoTimeout(millis);
            if (send.isPresent()) {
                socket.getOutputStream().write((send.get() + "\r\n").getBytes(UTF_8));
            }
            return expected.isEmpty() ? Observation.HEALTHY : readResponse(socket.getInputStream());
        }
    }

    private Observation readResponse(InputStream in) throws IOException {
        var received = new ByteArrayOutputStream();
        byte[] buffer = new byte[1_024];
        while (received.size() < MAX_BYTES) {
            int read = in.read(buffer);
            if (read < 0) {
                break;
            }
            received.write(buffer, 0, read);
            String text = received.toString(UTF_8);
            if (expected.stream().anyMatch(text::contains)) {
                return Observation.HEALTHY;
            } else if (text.startsWith("-LOADING ")) {
                return Observation.of(
                        silent,
                        ProbeCalls.NO_RESTART + "it is loading its data",
                        Presence.ANSWERING,
                        JustifiedRepair.NONE);
            } else if (TOO_MANY_CLIENTS.matcher(text).lookingAt()) {
                return Observation.of(
                        StateCode.WRONG_ANSWER,
                        ProbeCalls.NO_RESTART + "it has too many clients",
                        Presence.ANSWERING,
                        JustifiedRepair.NONE);
            } else if (text.startsWith("-") && text.endsWith("\n") && expected.contains(PONG)) {
                break; // stop reading: Redis keeps the connection open after an error
            }
        }
        String text = received.toString(UTF_8).lines().findFirst().orElse("");
        // A Redis error reply, for example about a full disk or a lost master, does not justify a restart.
        boolean isRedisError = expected.contains(PONG) && text.startsWith("-");
        return Observation.of(
                StateCode.WRONG_ANSWER,
                text.isEmpty()
                        ? "it closed the connection without a response"
                        : "it responded \"" + text.substring(0, Math.min(text.length(), MAX_QUOTED)) + "\", not \""
                                + String.join("\" or \"", expected) + "\"",
                Presence.ANSWERING,
                isRedisError ? JustifiedRepair.ACTION : JustifiedRepair.RESTART);
    }
}
