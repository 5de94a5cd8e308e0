package io.arewealive.standalone.command.server;

import io.arewealive.core.settings.types.HostPort;
import io.arewealive.node.Node;
import io.arewealive.standalone.cli.Shell;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * How a server without cluster data starts: as the first node of a new cluster, or by joining through a node of an
 * existing cluster. On a terminal, the operator is asked.
 *
 * @param join {@code host:port} of a node of the cluster; empty if this is the first node
 */
record StartDecision(Optional<String> join) {

    private static final int ATTEMPTS = 3;
    private static final Pattern HOST_PORT = Pattern.compile("(\\[[^]]+]|[^:\\[\\]]+):\\d+");

    /** Asks the operator; empty if there is no valid answer. */
    static Optional<StartDecision> ask(Shell shell) {
        Optional<String> first =
                prompt(shell, "Is this the first node of a new cluster? [y/N] ", StartDecision::yesOrNo);
        if (first.isEmpty() || first.get().equals("yes")) {
            return first.map(yes -> new StartDecision(Optional.empty()));
        }
        return prompt(shell, "Host of a running node of the cluster: ", StartDecision::host)
                .flatMap(host -> isHostAndPort(host)
                        ? Optional.of(host)
                        : prompt(shell, "Its port [" + HostPort.DEFAULT_PORT + "]: ", StartDecision::port)
                                .map(port -> host + ":" + port))
                .map(address -> new StartDecision(Optional.of(address)));
    }

    /** Returns whether the text has the form {@code HOST:PORT}; an IPv6 address requires brackets. */
    static boolean isHostAndPort(String text) {
        return HOST_PORT.matcher(text).matches();
    }

    private static Optional<String> prompt(Shell shell, String question, UnaryOperator<String> rule) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            shell.err().print(question);
            shell.err().flush();
            Optional<String> answer = shell.terminal().line();
            if (answer.isEmpty()) {
                shell.err().println();
                return Optional.empty();
            }
            try {
                return answer.map(rule);
            } catch (IllegalArgumentException e) {
                shell.say(String.valueOf(e.getMessage()));
            }
        }
        return Optional.empty();
    }

    private static String yesOrNo(String answer) {
        return switch (answer.toLowerCase(Locale.ROOT)) {
            case "y", "yes" -> "yes";
            case "n", "no", "" -> "no";
            default -> throw new IllegalArgumentException("Please answer y or n.");
        };
    }

    /** Validates a host or {@code HOST:PORT}, and adds brackets to an IPv6 address. */
    private static String host(String answer) {
        if (answer.isEmpty()) {
            throw new IllegalArgumentException("Please enter a host, such as 10.0.0.1 or db-1.");
        }
        if (isHostAndPort(answer)) {
            return HostPort.parse(answer).toString();
        }
        boolean bracketed = answer.startsWith("[") && answer.endsWith("]");
        String host = Node.requireHost(bracketed ? answer.substring(1, answer.length() - 1) : answer);
        if (host.indexOf(':') < 0) {
            return host;
        }
        if (!isVersionSix(host)) {
            throw new IllegalArgumentException("\"" + answer + "\" is neither a host nor HOST:PORT.");
        }
        return "[" + host + "]";
    }

    /** Returns whether the text is an IPv6 address. The brackets prevent a name lookup. */
    private static boolean isVersionSix(String host) {
        try {
            return InetAddress.getByName("[" + host.split("%", 2)[0] + "]") != null;
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static String port(String answer) {
        try {
            return answer.isEmpty()
                    ? Integer.toString(HostPort.DEFAULT_PORT)
                    : Integer.toString(Node.requirePort(Integer.parseInt(answer)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("Please enter a port number between 1 and 65535.", e);
        }
    }
}
