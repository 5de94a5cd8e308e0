package io.arewealive.node;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * An entry of the node table: a node that the cluster knows.
 *
 * @param id its permanent id
 * @param name unique in the table; see {@link #requireName}
 * @param host the host name or address at which other nodes reach it; see {@link #requireHost}
 * @param port the TCP port at which other nodes reach it; 1 to 65535
 * @param lifetime how long the entry is kept
 * @param votes whether the node may become a voter
 * @param witness whether the node votes and runs nothing
 * @param claimed whether a process has ever used this id; an entry that was added by hand or restored is unclaimed
 *     until its node joins
 * @param pinned whether an operator set the address, which then overrides the one that the node reports
 */
public record Node(
        NodeId id,
        String name,
        String host,
        int port,
        Lifetime lifetime,
        Votes votes,
        boolean witness,
        boolean claimed,
        boolean pinned) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<Node> COLUMNS = new Columns<>(
            "Node",
            "An entry of the node table.",
            List.of(
                    Column.text(
                            "id",
                            "Permanent id of the node, a UUID.",
                            node -> node.id().toString()),
                    Column.text("name", "Name of the node, unique in the table.", Node::name),
                    Column.text("host", "Host name or address at which other nodes reach the node.", Node::host),
                    Column.integer("port", "TCP port", "TCP port at which other nodes reach the node.", Node::port),
                    Column.word(
                            "lifetime",
                            "How long the node stays in the table: permanent or ephemeral.",
                            Node::lifetime),
                    Column.word(
                            "votes",
                            "Whether the node may become a voter: auto or never (its own configuration), added or"
                                    + " removed (by an operator).",
                            Node::votes),
                    Column.flag(
                            "witness", "Whether the node is a witness, which votes but runs no work.", Node::witness),
                    Column.flag(
                            "claimed",
                            "Whether a process has ever used this id; false for an added or restored entry until its"
                                    + " node joins.",
                            Node::claimed),
                    Column.flag(
                            "pinned",
                            "Whether an operator has set the address, overriding the address that the"
                                    + " node reports.",
                            Node::pinned)),
            row -> new Node(
                    NodeId.parse(row.text("id")),
                    row.text("name"),
                    row.text("host"),
                    row.integer("port"),
                    row.word("lifetime", Lifetime.class),
                    row.word("votes", Votes.class),
                    row.flag("witness"),
                    row.flag("claimed"),
                    row.flag("pinned")));

    /** The maximum length of a name, in characters. */
    public static final int MAX_NAME = 64;

    /** The maximum length of a host, in characters. */
    public static final int MAX_HOST = 253;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,63}");
    private static final Pattern HOST = Pattern.compile(
            "[A-Za-z0-9_][A-Za-z0-9._-]*|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*(%[A-Za-z0-9_][A-Za-z0-9._-]*)?");
    private static final int MAX_QUOTED = 80;

    /**
     * Checks every field; the exception names the invalid one. For the name and the host, only the characters and the
     * length are checked here, so that entries older than the rules of {@link #requireName} and {@link #requireHost}
     * stay readable.
     */
    public Node {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(lifetime, "lifetime");
        Objects.requireNonNull(votes, "votes");
        requireNameCharacters(name);
        requireHostCharacters(host);
        requirePort(port);
    }

    /** Returns an unclaimed copy, which waits for its node to join. */
    public Node unclaimed() {
        return new Node(id, name, host, port, lifetime, votes, witness, false, pinned);
    }

    /** Returns a copy with another value for {@code votes}. */
    public Node withVotes(Votes other) {
        return new Node(id, name, host, port, lifetime, other, witness, claimed, pinned);
    }

    /** Returns the address in the form {@code host:port}; an IPv6 address is enclosed in brackets. */
    public String address() {
        return address(host, port);
    }

    /** Returns a host and a port in the form {@code host:port}; an IPv6 address is enclosed in brackets. */
    public static String address(String host, int port) {
        return host.indexOf(':') >= 0 ? "[" + host + "]:" + port : host + ":" + port;
    }

    /**
     * Checks a name and returns it. A name must not begin like an option or a hidden file, because scripts and
     * monitoring systems put names into command lines and paths.
     *
     * @throws IllegalArgumentException if the name is invalid; the message states the rule
     */
    public static String requireName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw wrongName(name);
        }
        return name;
    }

    /**
     * Checks a host and returns it: a host name, an IPv4 address or an IPv6 address. Only IPv6 addresses contain
     * colons, and {@code %} before the zone.
     *
     * @throws IllegalArgumentException if the host is invalid; the message states the rule
     */
    public static String requireHost(String host) {
        if (host.length() > MAX_HOST || !HOST.matcher(host).matches()) {
            throw wrongHost(host);
        }
        return host;
    }

    private static IllegalArgumentException wrongName(String name) {
        return new IllegalArgumentException(
                "name " + quoted(name)
                        + " must have 1 to 64 characters out of letters, digits, '.', '_' and '-', not beginning with '.' or '-'");
    }

    private static IllegalArgumentException wrongHost(String host) {
        return new IllegalArgumentException("host " + quoted(host)
                + " must be a host name out of letters, digits, '.', '_' and '-', not beginning with '.' or '-', or"
                + " an IP address");
    }

    /** Returns the text in quotes, shortened, with characters escaped that could control a terminal. */
    private static String quoted(String text) {
        var safe = new StringBuilder("\"");
        for (int i = 0; i < Math.min(text.length(), MAX_QUOTED); i++) {
            char c = text.charAt(i);
            boolean harmless = c >= ' ' && c != 0x7F && (c < 0x80 || Character.isLetterOrDigit(c));
            safe.append(harmless ? String.valueOf(c) : String.format(Locale.ROOT, "\\u%04x", (int) c));
        }
        return safe.append(text.length() > MAX_QUOTED ? "…\"" : "\"").toString();
    }

    /**
     * Checks a port and returns it.
     *
     * @throws IllegalArgumentException if the port is invalid
     */
    public static int requirePort(int port) {
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("port " + port + " must lie between 1 and 65535");
        }
        return port;
    }

    static void requireNameCharacters(String name) {
        if (!hasOnlyNameCharacters(name, MAX_NAME, "")) {
            throw wrongName(name);
        }
    }

    static void requireHostCharacters(String host) {
        if (!hasOnlyNameCharacters(host, MAX_HOST, ":%")) {
            throw wrongHost(host);
        }
    }

    private static boolean hasOnlyNameCharacters(String text, int maxLength, String additional) {
        boolean valid = !text.isEmpty() && text.length() <= maxLength;
        for (int i = 0; valid && i < text.length(); i++) {
            valid = isNameCharacter(text.charAt(i)) || additional.indexOf(text.charAt(i)) >= 0;
        }
        return valid;
    }

    private static boolean isNameCharacter(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '_'
                || c == '-';
    }
}
