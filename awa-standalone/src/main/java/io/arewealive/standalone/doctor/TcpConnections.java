package io.arewealive.standalone.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the open TCP connections from the kernel's tables on Linux. */
final class TcpConnections {

    private static final String ESTABLISHED = "01";
    private static final int WORD = 4;

    private TcpConnections() {}

    /** Returns the remote addresses of connections to a local port; empty if the tables cannot be read. */
    static Optional<Set<InetAddress>> to(int port) {
        Set<InetAddress> found = new HashSet<>();
        boolean isReported = false;
        for (String table : List.of("tcp", "tcp6")) {
            try (Stream<String> lines = Files.lines(Path.of("/proc/self/net", table))) {
                lines.skip(1).flatMap(line -> remote(line, port).stream()).forEach(found::add);
                isReported = true;
            } catch (IOException e) {
                // not Linux, or no IPv6
            }
        }
        return isReported ? Optional.of(found) : Optional.empty();
    }

    /** Returns the remote address, if the line describes an established connection to the port. */
    static Optional<InetAddress> remote(String line, int port) {
        String[] words = line.strip().split(" +", 5);
        if (words.length < 5 || !words[3].equals(ESTABLISHED)) {
            return Optional.empty();
        }
        String[] local = words[1].split(":", 2);
        return Integer.parseInt(local[1], 16) == port
                ? Optional.of(address(words[2].split(":", 2)[0]))
                : Optional.empty();
    }

    /** Parses an address of 4 or 16 bytes in hexadecimal, in groups of 4 bytes in native byte order. */
    private static InetAddress address(String digits) {
        ByteBuffer words = ByteBuffer.wrap(HexFormat.of().parseHex(digits)).order(ByteOrder.nativeOrder());
        ByteBuffer plain = ByteBuffer.allocate(words.capacity());
        for (int i = 0; i < words.capacity(); i += WORD) {
            plain.putInt(words.getInt(i));
        }
        try {
            return InetAddress.getByAddress(plain.array());
        } catch (IOException e) {
            throw new IllegalArgumentException(digits + " is not an address", e);
        }
    }
}
