package io.arewealive.core.remedy;

import io.arewealive.spi.RemedyStyle;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites the launcher commands in certain refusal messages, so that the remedy matches this node's style. These
 * messages are part of the replicated state, or are sent by another node. They cannot be changed where they are
 * created, because earlier versions store and expect the same text.
 *
 * <p>No other message is rewritten. A new message that is replicated or sent to another node must not name a command.
 */
public final class SharedTexts {

    private record Rule(Pattern words, Function<MatchResult, Remedy> remedy) {
        Rule(String words, Function<MatchResult, Remedy> remedy) {
            this(Pattern.compile(words), remedy);
        }
    }

    /** The rewrite rules. At most one rule matches any text. */
    private static final List<Rule> RULES = List.of(
            new Rule("awa node add (\\S+) HOST PORT", found -> Remedies.addNode(found.group(1))),
            new Rule(
                    "(?<=with )--replace(?: \\(awa\\.node\\.replace=true\\))?", found -> StartRemedies.replaceOption()),
            new Rule(
                    "Start it with an empty data directory, --name (\\S+) and --replace \\([^)]*\\)",
                    found -> StartRemedies.replace(found.group(1)).capitalized()),
            new Rule("`awa node list`(?= shows all$)", found -> Remedies.listNodes()),
            new Rule("awa member add(?=\\)$)", found -> Remedies.addVoter()),
            new Rule("(?<=end that with )--all$", found -> Remedies.endClusterMaintenance()),
            new Rule("(?<=raise it with )awa config set$", found -> Remedies.changeSettings()),
            new Rule("awa kv list (awa/)$", found -> Remedies.listKeys(found.group(1))),
            new Rule(
                    "awa kv lease (grant|revoke)(?=\\)$)",
                    found -> found.group(1).equals("grant") ? Remedies.grantLease() : Remedies.revokeLease()));

    private SharedTexts() {}

    /** Returns the text with its remedy in another style, for the caller of a method. */
    public static String in(RemedyStyle style, String text) {
        return in(Wording.of(style), text);
    }

    /** Returns the text with its remedy in another style, for the status and for events. */
    public static String forAdministrator(RemedyStyle style, String text) {
        return in(new Wording(style, true), text);
    }

    private static String in(Wording wording, String text) {
        if (wording.style() == RemedyStyle.COMMANDS || !(text.contains("awa ") || text.contains("--"))) {
            return text;
        }
        for (Rule rule : RULES) {
            Matcher found = rule.words().matcher(text);
            if (found.find()) {
                return text.substring(0, found.start())
                        + wording.name(rule.remedy().apply(found))
                        + text.substring(found.end());
            }
        }
        return text;
    }
}
