package io.arewealive.core.security;

import io.arewealive.core.security.InitException.Reason;
import io.arewealive.node.Node;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The options of {@link Init}.
 *
 * @param directory directory for the files; created if it does not exist
 * @param from directory with cluster files that were created elsewhere
 * @param renew whether to continue the rotation of the cluster's keys with the next stage
 * @param cluster name of the cluster, if its files are created here
 * @param name name of this node; default: the first label of the host name
 * @param host address at which other nodes reach this one; default: an address of this machine
 * @param port port at which other nodes reach this one; default: a free port that the server finds
 * @param join nodes through which to join, as {@code host:port}, separated by commas
 */
public record InitRequest(
        Path directory,
        Optional<Path> from,
        boolean renew,
        Optional<String> cluster,
        Optional<String> name,
        Optional<String> host,
        Optional<String> port,
        Optional<String> join) {

    private static final String NAME_RULE = "[A-Za-z0-9_][A-Za-z0-9._-]{0,63}";
    private static final String NAME_WORDS =
            "must have 1 to 64 letters, digits, '.', '_' and '-', not beginning with '.' or '-'";

    /** The options for the usage text, one per line. */
    static final List<String> USAGE = List.of(
            "  --dir D        directory for the files (.)",
            "  --from D       copy the cluster files, created elsewhere, from this directory",
            "  --renew        continue the rotation of the cluster's keys with the next stage",
            "  --cluster C    name of a new cluster (awa)",
            "  --name N       name of this node (the host's name)",
            "  --host H       address at which other nodes reach this one (an address of this machine)",
            "  --port P       port at which other nodes reach this one (7800, or the next free one)",
            "  --join H:P,... nodes to join through");

    /** Validates the options without accessing files or the network. */
    public InitRequest {
        require(cluster, "--cluster", NAME_RULE, NAME_WORDS);
        require(name, "--name", NAME_RULE, NAME_WORDS);
        host.ifPresent(InitRequest::requireHost);
        require(port, "--port", "[1-9]\\d{0,4}", "must lie between 1 and 65535");
        port.filter(text -> Integer.parseInt(text) > 65_535).ifPresent(text -> {
            throw new InitException(Reason.USAGE, "--port " + text + " must lie between 1 and 65535");
        });
        require(join, "--join", "[^,/\\s]{1,259}(,[^,/\\s]{1,259})*", "must be HOST:PORT,...");
        if (renew && (from.isPresent() || hasNodeSettings(name, host, port, join) || cluster.isPresent())) {
            throw new InitException(
                    Reason.USAGE, "--renew only changes the keys; the only option allowed with it is --dir");
        }
        if (from.isPresent() && cluster.isPresent()) {
            throw new InitException(Reason.USAGE, "--from also determines the cluster's name; omit --cluster");
        }
    }

    /** Parses command line options, see {@link #USAGE}. */
    static InitRequest parse(String... arguments) {
        Deque<String> words = new ArrayDeque<>(List.of(arguments));
        Path directory = Path.of("");
        Optional<Path> from = Optional.empty();
        boolean renew = false;
        Optional<String> cluster = Optional.empty();
        Optional<String> name = Optional.empty();
        Optional<String> host = Optional.empty();
        Optional<String> port = Optional.empty();
        Optional<String> join = Optional.empty();
        while (!words.isEmpty()) {
            String option = words.remove();
            switch (option) {
                case "--dir" -> directory = Path.of(value(option, words));
                case "--from" -> from = Optional.of(Path.of(value(option, words)));
                case "--renew" -> renew = true;
                case "--cluster" -> cluster = Optional.of(value(option, words));
                case "--name" -> name = Optional.of(value(option, words));
                case "--host" -> host = Optional.of(value(option, words));
                case "--port" -> port = Optional.of(value(option, words));
                case "--join" -> join = Optional.of(value(option, words));
                default -> throw new InitException(Reason.USAGE, "unknown option: " + option + "; see --help");
            }
        }
        return new InitRequest(directory, from, renew, cluster, name, host, port, join);
    }

    /** Returns true if the request sets this node's name, host, port or join addresses. */
    boolean hasNodeSettings() {
        return hasNodeSettings(name, host, port, join);
    }

    private static boolean hasNodeSettings(
            Optional<String> name, Optional<String> host, Optional<String> port, Optional<String> join) {
        return name.isPresent() || host.isPresent() || port.isPresent() || join.isPresent();
    }

    private static String value(String option, Deque<String> words) {
        if (words.isEmpty()) {
            throw new InitException(Reason.USAGE, option + " needs a value; see --help");
        }
        return words.remove();
    }

    private static void requireHost(String text) {
        try {
            Node.requireHost(text.startsWith("[") && text.endsWith("]") ? text.substring(1, text.length() - 1) : text);
        } catch (IllegalArgumentException e) {
            throw new InitException(Reason.USAGE, "--host: " + e.getMessage());
        }
    }

    private static void require(Optional<String> text, String option, String rule, String words) {
        text.filter(given -> !given.matches(rule)).ifPresent(given -> {
            throw new InitException(Reason.USAGE, option + " \"" + given + "\" " + words);
        });
    }
}
