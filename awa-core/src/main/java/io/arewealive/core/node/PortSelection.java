package io.arewealive.core.node;

import io.arewealive.StartException;
import io.arewealive.core.network.setup.ChannelOptions;
import io.arewealive.core.security.HostResolver;
import io.arewealive.core.security.OwnAddress;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.types.HostPort;
import io.arewealive.core.storage.log.LastStart;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects the port on which a node listens. */
record PortSelection(AwaConfig config, Optional<Path> dataDirectory) {
    /**
     * Opens the channel on the first candidate port that is free. Each port is tested by binding it, because another
     * instance may take a port at any moment.
     */
    <T> T open(Function<ChannelOptions.Listen, T> opener) {
        String bind = config.network().bind();
        if (config.identity().port().isPresent()) {
            return opener.apply(
                    new ChannelOptions.Listen(bind, config.identity().port().getAsInt(), true));
        }
        for (int port :
                Stream.concat(previousPort().stream(), listedPorts()).distinct().toList()) {
            try {
                return opener.apply(new ChannelOptions.Listen(bind, port, true));
            } catch (StartException e) {
                if (e.reason() != StartException.Reason.PORT_IN_USE) {
                    throw e;
                }
            }
        }
        return opener.apply(new ChannelOptions.Listen(
                bind, config.usesAnyPort() ? anyFreePort() : ChannelOptions.DEFAULT_PORT, false));
    }

    /**
     * Returns whether this node's host names resolve, and it could listen on a port now. This is much faster than opening
     * the channel.
     */
    boolean canListen() {
        OptionalInt fixed = config.identity().port();
        var listen = new ChannelOptions.Listen(
                config.network().bind(), fixed.orElse(ChannelOptions.DEFAULT_PORT), fixed.isPresent());
        IntStream ports =
                config.usesAnyPort() ? IntStream.of(0) : IntStream.rangeClosed(listen.port(), listen.lastPort());
        try {
            InetAddress unused = InetAddress.getByName(config.identity().host());
            InetAddress bind = InetAddress.getByName(config.network().bind());
            return ports.anyMatch(port -> isFree(bind, port));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static boolean isFree(InetAddress bind, int port) {
        try (var socket = new ServerSocket(port, 1, bind)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns the port from the previous startup, which other nodes already know. */
    private Optional<Integer> previousPort() {
        return dataDirectory
                .map(LastStart::read)
                .map(last -> last.get(LastStart.FREE_PORT))
                .filter(port -> port.matches("[1-9]\\d{0,4}"))
                .map(Integer::parseInt)
                .filter(port -> port <= 65_535);
    }

    /**
     * Returns the ports on which the other nodes of a bootstrap list expect this node to listen. These are the ports of
     * the listed addresses that refer to this host. If all listed addresses have the same port, that port is returned
     * without comparing hosts, because a DNS name for all instances may not resolve to this node yet.
     */
    private Stream<Integer> listedPorts() {
        List<HostPort> listed = config.start().bootstrapsTogether() && !config.usesAnyPort()
                ? config.start().join()
                : List.of();
        boolean haveSamePort = listed.stream().map(HostPort::port).distinct().count() == 1;
        return listed.stream()
                .filter(address -> haveSamePort || isOwn(address.host()))
                .map(HostPort::port);
    }

    private boolean isOwn(String host) {
        if (host.equalsIgnoreCase(config.identity().host())) {
            return true;
        }
        try {
            InetAddress bind = InetAddress.getByName(config.network().bind());
            return bind.isAnyLocalAddress()
                    ? OwnAddress.ofThisMachine(host).isPresent()
                    : new HostResolver(config.network().bind()).resolve(host).contains(bind);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private int anyFreePort() {
        try (var socket =
                new ServerSocket(0, 1, InetAddress.getByName(config.network().bind()))) {
            return socket.getLocalPort();
        } catch (IOException e) {
            return ChannelOptions.DEFAULT_PORT; // opening the channel reports the cause
        }
    }
}
