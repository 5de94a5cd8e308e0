package io.arewealive.core.network.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Reads the TCP sockets of this network namespace from the kernel's tables. Only Linux has these tables. */
public final class TcpTable {
    /** Java's sockets are usually in the first table, even for IPv4. Each table begins with its listening sockets. */
    private static final List<Path> TABLES = List.of(Path.of("/proc/self/net/tcp6"), Path.of("/proc/self/net/tcp"));

    private static final String ESTABLISHED = "01";
    private static final String LISTENING = "0A";

    private TcpTable() {}

    /**
     * A socket.
     *
     * @param user the id of the user who owns the socket; empty if it has been closed or has not been accepted yet
     */
    public record Entry(InetSocketAddress local, InetSocketAddress remote, String state, Optional<Long> user) {
        static Entry parse(String line) {
            String[] columns = line.strip().split(" +", 11);
            boolean hasInode = !columns[9].equals("0");
            return new Entry(
                    address(columns[1]),
                    address(columns[2]),
                    columns[3],
                    hasInode ? Optional.of(Long.valueOf(columns[7])) : Optional.empty());
        }

        /** Returns true if this socket has a connection that neither side has closed. */
        public boolean isEstablished() {
            return state.equals(ESTABLISHED);
        }

        boolean listensAt(InetSocketAddress address) {
            return state.equals(LISTENING)
                    && local.getPort() == address.getPort()
                    && (local.equals(address) || local.getAddress().isAnyLocalAddress());
        }

        boolean connects(InetSocketAddress from, InetSocketAddress to) {
            return local.equals(from) && remote.equals(to);
        }
    }

    /** Returns true if the tables list any socket. Some sandboxes have tables that are always empty. */
    static boolean listsSockets() throws IOException {
        return find(line -> line.contains(":"), entry -> true).isPresent();
    }

    /** Returns the first matching socket that has this port on either side. */
    public static Optional<Entry> find(int port, Predicate<Entry> wanted) throws IOException {
        String column = String.format(Locale.ROOT, ":%04X ", port);
        return find(line -> line.contains(column), wanted);
    }

    /** Parses only the candidate lines, because a busy host has tens of thousands of sockets. */
    private static Optional<Entry> find(Predicate<String> isCandidate, Predicate<Entry> wanted) throws IOException {
        for (Path table : TABLES.stream().filter(Files::isReadable).toList()) {
            try (Stream<String> lines = Files.lines(table)) {
                Optional<Entry> found = lines.filter(isCandidate)
                        .map(Entry::parse)
                        .filter(wanted)
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        return Optional.empty();
    }

    /** Parses a hexadecimal address and port. The address has groups of 4 bytes in native byte order. */
    private static InetSocketAddress address(String column) {
        String[] parts = column.split(":", 2);
        ByteBuffer words = ByteBuffer.wrap(HexFormat.of().parseHex(parts[0])).order(ByteOrder.nativeOrder());
        ByteBuffer plain = ByteBuffer.allocate(words.capacity());
        while (words.hasRemaining()) {
            plain.putInt(words.getInt());
        }
        try {
            return new InetSocketAddress(InetAddress.getByAddress(plain.array()), Integer.parseInt(parts[1], 16));
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException(column + " is not an address", e);
        }
    }
}
