package io.arewealive.core.node;

import static io.arewealive.core.node.Replacements.rule;

import java.util.List;
import java.util.function.UnaryOperator;

/** Replaces {@code awa server} and its options in messages by {@code awa join}, for a server that runs as the systemd service of the packages. */
final class ServiceWording implements UnaryOperator<String> {
    private static final String VALUE = "[^\\s,;)]+";
    private static final String SETTINGS = "(?: \\(awa\\.node\\.replace=true[^)]*\\))?";
    private static final String JOIN = "the command that awa join-token create prints on a running server";
    private static final String REPLACE = JOIN + ", with --replace";

    /** In the order in which they are applied. */
    private final Replacements replacements = new Replacements(List.of(
            rule(
                    "start two more nodes on this host with: awa server .*",
                    "set awa.bind and awa.node.host to an address that other hosts reach; then run on two of them "
                            + JOIN),
            rule(": awa server --join " + VALUE + " \\(hosts without [^)]*\\)", " " + JOIN),
            rule("awa server --witness --join " + VALUE, "run there " + JOIN + ", with --witness"),
            rule("for awa server in AWA_JAVA_OPTS", "in AWA_JAVA_OPTS, which root sets with systemctl edit awa"),
            rule("(?<=can be replaced |for good )with --replace" + SETTINGS, "with the option --replace of awa join"),
            rule("start it once with --replace --join " + VALUE + SETTINGS, "run here " + REPLACE),
            rule("start this server with --name NAME --join HOST:PORT --replace", "run here " + REPLACE),
            rule(
                    "Start it with an empty data directory, --name " + VALUE + " and --replace" + SETTINGS,
                    "Run on its host " + REPLACE),
            rule("start it with an empty one, --name " + VALUE + " and --replace", "run on its host " + REPLACE),
            rule("start them with empty data directories and --join", "run on their hosts " + JOIN)));

    @Override
    public String apply(String message) {
        return replacements.apply(message);
    }
}
