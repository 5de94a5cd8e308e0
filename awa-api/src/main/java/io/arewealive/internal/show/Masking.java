package io.arewealive.internal.show;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Masks known secrets in texts, and credentials that are recognizable by their position, such as a password in a URL.
 * The time required is linear in the length of the text. Immutable.
 */
public final class Masking {

    public static final String MASK = "******";

    /** Knows no secrets, and therefore masks only recognizable credentials. */
    public static final Masking CREDENTIALS = new Masking(Stream.empty());

    /** The minimum length of a secret that is masked. A shorter secret would also match parts of unrelated words. */
    private static final int MIN_LENGTH = 4;

    /** The maximum length of a secret that may be an ordinary word, if it consists only of letters. */
    private static final int MAX_WORD_LENGTH = 11;

    private static final String PARAMETER = "[\\w.%-]{0,64}(?:password|passwd|pwd|secret|token|key|signature|sig)\\d?=";

    /** The patterns of credentials, in the order of their use. Group 1 is the text before the credential. */
    private static final List<Pattern> POSITIONS = Stream.of(
                    "([?&]" + PARAMETER + ")" + valueUntil("&"),
                    "(;" + PARAMETER + ")" + valueUntil(";"),
                    // Also in PGPASSWORD=, and in a URL that is itself URL-encoded; not if it is already masked.
                    "(passw(?:or)?d\\d?(?:=|%3D))(?!\\*{3})" + valueUntil(""),
                    "(\\bpwd=)(?!\\*{3})" + valueUntil(";"),
                    // YAML, or a header. MySQL's "using password: YES" contains no password.
                    "((?<!using )passw(?:or)?d: {1,8}+)(?!\\*{3})" + valueUntil(""),
                    // A member of a JSON object. The value keeps its quotes.
                    "((?:passw(?:or)?d|pwd)\"\\s{0,8}+:\\s{0,8}+\")(?:[^\"\\\\\\n]|\\\\.){1,256}+(?=\")",
                    // The same in a JSON document that is itself a JSON string.
                    "((?:passw(?:or)?d|pwd)\\\\\"\\s{0,8}+:\\s{0,8}+\\\\\")[^\"\\\\\\n]{1,256}+(?=\\\\\")",
                    "(jdbc:oracle:\\w{1,8}:)[^/@\\s]{1,128}+/(?:\"[^\"\\n]{0,128}+\"|[^\\s\"]{1,128})(?=@)",
                    // A password with an unescaped /, ? or #. Digits after the colon are a port.
                    "(://)[^/:@\\[\\s\"]*+:(?!\\d*+[/?#;,])[^@\\s\"]{1,256}+(?=@)",
                    "(://)[^/?#\\s\"]*(?=@)")
            .map(regex -> Pattern.compile(regex, Pattern.CASE_INSENSITIVE))
            .toList();

    private final List<Pattern> secrets;

    /** Creates a masking for these secrets, which are also recognized in URL-encoded form. */
    public Masking(Stream<String> secrets) {
        this.secrets = secrets.filter(secret -> secret.length() >= MIN_LENGTH)
                .flatMap(Masking::spellings)
                .distinct()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Masking::patternOf)
                .toList();
    }

    /**
     * Returns the pattern of a value in braces, in quotes, or up to a separator. An unquoted value also ends before a
     * double quote, even an escaped one, so that a JSON document remains valid.
     */
    private static String valueUntil(String separator) {
        return "(?:\\{(?:[^}\\n]|\\}\\}){0,256}+\\}|'[^'\\n]{0,256}+'|\"[^\"\\n]{0,256}+\"|(?:[^" + separator
                + "\\s\"\\\\]|\\\\[^\"\\s])++)";
    }

    private static Stream<String> spellings(String secret) {
        String encoded = URLEncoder.encode(secret, StandardCharsets.UTF_8);
        return Stream.of(secret, encoded, encoded.replace("+", "%20"));
    }

    /** A secret that may be an ordinary word is masked only as a whole word, so that it does not damage other words. */
    private static Pattern patternOf(String secret) {
        boolean isWord = secret.length() <= MAX_WORD_LENGTH && secret.chars().allMatch(Character::isLetter);
        return Pattern.compile(isWord ? "(?<!\\p{L})" + secret + "(?!\\p{L})" : Pattern.quote(secret));
    }

    /** Masks the credentials in a text that contains a URL. Returns any other text unchanged. */
    public static String inUrl(String text) {
        return text.contains("://") || text.contains("jdbc:") ? CREDENTIALS.apply(text) : text;
    }

    /** Returns the masked text. Mask a text before truncating it, because a partial secret is not recognized. */
    public String apply(String text) {
        String masked = text;
        for (Pattern secret : secrets) {
            masked = secret.matcher(masked).replaceAll(MASK);
        }
        for (Pattern position : POSITIONS) {
            masked = position.matcher(masked).replaceAll("$1" + MASK);
        }
        return masked;
    }
}
