package io.arewealive.core.node;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Replaces commands of the launcher in messages by the corresponding Java calls, for a node that is embedded in an application. Messages are
 * translated where they leave the node, because some are part of the replicated state, which must be the same on servers and embedded nodes.
 */
final class EmbeddedWording implements UnaryOperator<String> {
    private static final String VALUE = "([^\\s,;)]+)";

    /** In the order in which they are applied. Commands without a Java call, such as {@code awa recover}, remain. */
    private final List<Map.Entry<Pattern, String>> replacements = List.of(
            rule("awa server --witness --join " + VALUE, "witness().join(\"$1\")"),
            rule("awa server --join " + VALUE, "join(\"$1\")"),
            rule("; for awa server in AWA_JAVA_OPTS| \\(awa init --from\\)", ""),
            rule("\\(awa init\\)", "(awa.security.keystore)"),
            rule("--name NAME --join HOST:PORT --replace", "the same name, join(…) and replace()"),
            rule("--replace --join " + VALUE, "replace().join(\"$1\")"),
            rule("--name " + VALUE + " and --replace", "name(\"$1\") and replace()"),
            rule("with --replace", "with replace()"),
            rule("and --join", "and join(…)"),
            rule("end that with --all", "end that of the cluster"),
            rule("awa config set (awa\\.[\\w.-]+) (\\d+|'[^']*')", "settings().set(…) for $1=$2"),
            rule("awa config set (awa\\.[\\w.-]+)", "settings().set(…) for $1"),
            rule("awa config set", "settings().set(…)"),
            rule("awa node add " + VALUE + " HOST PORT", "nodes().add(\"$1\", host, port)"),
            rule("awa node delete( " + VALUE + ")?", "nodes().delete(…)"),
            rule("`?awa node list`?", "nodes().list()"),
            rule("awa member (add|remove)", "log().$1(…)"),
            rule("awa maintenance off package\\." + VALUE, "maintenance().endFor(…)"),
            rule("awa maintenance off " + VALUE, "maintenance().end(…)"),
            rule("the key file that awa init created", "the key file of the cluster"),
            rule("awa kv unset --force " + VALUE, "keyValue().unset(\"$1\")"),
            rule("awa kv lease grant", "keyValue().grant(…)"),
            rule("awa kv lease revoke", "KvWrite.Revoke"),
            rule("awa kv list " + VALUE, "keyValue().list(\"$1\")"),
            rule("awa leadership show " + VALUE, "status().leaderships()"),
            rule("run awa status", "call status()"),
            rule("awa status", "status()"));

    private static Map.Entry<Pattern, String> rule(String command, String call) {
        return Map.entry(Pattern.compile(command), call);
    }

    @Override
    public String apply(String message) {
        String text = message;
        if (text.contains("awa ") || text.contains("--")) {
            for (Map.Entry<Pattern, String> replacement : replacements) {
                text = replacement.getKey().matcher(text).replaceAll(replacement.getValue());
            }
        }
        return text;
    }
}
