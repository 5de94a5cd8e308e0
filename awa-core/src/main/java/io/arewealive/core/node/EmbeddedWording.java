package io.arewealive.core.node;

import static io.arewealive.core.node.Replacements.rule;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Replaces commands of the launcher in messages by the corresponding Java calls, for a node that is embedded in an application. Messages are
 * translated where they leave the node, because some are part of the replicated state, which must be the same on servers and embedded nodes.
 */
final class EmbeddedWording implements UnaryOperator<String> {
    private static final String VALUE = "([^\\s,;)]+)";

    /** In the order in which they are applied. Commands without a Java call, such as {@code awa recover}, remain. */
    private final Replacements replacements = new Replacements(List.of(
            rule("awa server --witness --join " + VALUE, "witness().join(\"$1\")"),
            rule(" --name node-2 --data node-2, and the same with node-3", ""),
            rule("awa server --join " + VALUE, "join(\"$1\")"),
            rule("; for awa server in AWA_JAVA_OPTS| \\(awa init --from\\)", ""),
            rule(" \\(hosts without the cluster's keys: awa join-token create\\)", ""),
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
            rule("awa member (add|remove)", "log().$1Voter(…)"),
            rule("awa maintenance off package\\." + VALUE, "maintenance().endFor(…)"),
            rule("awa maintenance off " + VALUE, "maintenance().end(…)"),
            rule("the key file that awa init created", "the key file of the cluster"),
            rule("awa kv unset --force " + VALUE, "keyValue().unset(\"$1\")"),
            rule("awa kv lease grant", "keyValue().grant(…)"),
            rule("awa kv lease revoke", "KvWrite.Revoke"),
            rule("awa kv list " + VALUE, "keyValue().list(\"$1\")"),
            rule("awa leadership show " + VALUE, "status().leaderships()"),
            rule(
                    "awa package move " + VALUE + " NODE --force",
                    "packages().change(…) with a forced PackageChange.move(\"$1\", node)"),
            rule("by awa package move", "by PackageChange.move"),
            rule("awa package move " + VALUE + " " + VALUE, "PackageChange.move(\"$1\", \"$2\")"),
            rule("awa package (stop|unbind) " + VALUE, "PackageChange.$1(\"$2\")"),
            rule("awa package init( FILE)?", "packages().define(…)"),
            rule("awa package (status|explain " + VALUE + ")", "Section.PACKAGES of status()"),
            rule("awa schedule list", "status().jobs()"),
            rule("awa schedule run " + VALUE, "jobs().runNow(\"$1\")"),
            rule("awa schedule (resume|forget) " + VALUE, "jobs().$1(\"$2\")"),
            rule("awa check list", "Section.CHECKS of status()"),
            rule("awa action list", "Section.ACTIONS of status()"),
            rule("awa services status", "Section.SERVICES of status()"),
            rule("awa instances status", "Section.INSTANCES of status()"),
            rule("awa action clear", "command(\"{level:'actions', command:{action:'clear'}}\")"),
            rule(
                    "awa check silence " + VALUE + " " + VALUE,
                    "command(\"{level:'checks', command:{action:'silence', group:'$1', type:'$2'}}\")"),
            rule(
                    "awa (action|check|service)s? (retry|forget|cancel|ack|unschedule|promote|demote|switch) " + VALUE,
                    "command(\"{level:'$1s', command:{action:'$2', group:'$3'}}\")"),
            rule("awa keys renew", "command(\"{level:'keys', command:{action:'renew'}}\")"),
            rule("run awa status", "call status()"),
            rule("awa status", "status()")));

    @Override
    public String apply(String message) {
        return replacements.apply(message);
    }
}
