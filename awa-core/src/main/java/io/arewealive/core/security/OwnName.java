package io.arewealive.core.security;

import io.arewealive.node.Node;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Determines this machine's host name without DNS, because an unresponsive name server would delay every startup and
 * every command. Java's own lookup is used only on systems whose kernel does not provide the name in a file.
 */
public final class OwnName {

    /** The name of a machine without a configured host name. */
    public static final String NONE = "localhost";

    private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");

    private OwnName() {}

    /** Returns the full host name, for example {@code db-1} or {@code db-1.example.com}. */
    public static String ofThisMachine() {
        try {
            String name = Files.readString(KERNEL).strip();
            return name.isEmpty() || name.equals("(none)") ? NONE : name;
        } catch (IOException e) {
            return ofJava();
        }
    }

    /** Returns a supplier that determines the host name at its first call. */
    public static Supplier<String> lazily() {
        var name = new AtomicReference<Optional<String>>(Optional.empty());
        return () -> name.updateAndGet(known -> known.or(() -> Optional.of(ofThisMachine())))
                .orElseThrow();
    }

    /** Returns the default node name for a host name: the first label, with invalid characters replaced. */
    public static String nodeOn(String machine) {
        String label = machine.split("\\.", 2)[0].replaceAll("[^A-Za-z0-9_-]", "-");
        return label.isEmpty() ? "node" : label.substring(0, Math.min(label.length(), Node.MAX_NAME));
    }

    private static String ofJava() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return NONE;
        }
    }
}
