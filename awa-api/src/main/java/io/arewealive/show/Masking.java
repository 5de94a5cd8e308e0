package io.arewealive.show;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Masks known secrets in texts. */
public final class Masking {

    public static final String MASK = "******";

    /** The minimum length of a secret that is masked. A shorter secret would also match parts of unrelated words. */
    private static final int MIN_LENGTH = 4;

    private static final Pattern BEFORE_HOST = Pattern.compile("(://)[^/?#@\\s]*@");
    private static final Pattern IN_QUERY =
            Pattern.compile("(?i)([?&;][^=&;\\s]*(?:password|passwd|pwd|secret|token|key|signature|sig)=)[^&;#\\s]*");

    private final List<String> secrets;

    /**
     * Masks passwords and tokens in the user info and the parameters of a URL, whether or not they come from a secret
     * setting.
     */
    public static String inUrl(String text) {
        return text.contains("://")
                ? IN_QUERY.matcher(BEFORE_HOST.matcher(text).replaceAll("$1" + MASK + "@"))
                        .replaceAll("$1" + MASK)
                : text;
    }

    public Masking(Stream<String> secrets) {
        this.secrets = secrets.filter(secret -> secret.length() >= MIN_LENGTH)
                .distinct()
                .sorted(Comparator.comparing(String::length).reversed())
                .toList();
    }

    public String apply(String text) {
        String masked = text;
        for (String secret : secrets) {
            masked = masked.replace(secret, MASK);
        }
        return masked;
    }
}
