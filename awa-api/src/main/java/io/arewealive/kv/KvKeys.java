package io.arewealive.kv;

import java.nio.charset.StandardCharsets;

/**
 * The rules for keys.
 *
 * <p>A key has 1 to 512 bytes of UTF-8 without control characters. It consists of names separated by {@code /}, none of
 * which is empty, {@code .} or {@code ..}. A directory exists as long as there is a key below it; the empty text is the
 * root directory.
 */
public final class KvKeys {

    /** The maximum length of a key, in bytes of UTF-8. */
    public static final int MAX_BYTES = 512;

    /**
     * The prefix of AWA's own records, such as the current leaders. Every client may read them; they have a separate
     * size limit. Programs cannot write the records of leaderships, locks and schedules; operators can, with
     * {@code awa kv set --force}.
     */
    public static final String OWN = "awa/";

    private KvKeys() {}

    /** Returns whether a key belongs to AWA's own records. */
    public static boolean isOwn(String key) {
        return key.startsWith(OWN);
    }

    /** Returns the author that a node uses to write AWA's own records: {@code awa:} and its name. */
    public static String ownAuthor(String node) {
        return "awa:" + node;
    }

    /** Returns whether this author is a node that writes AWA's own records. */
    public static boolean isOwnAuthor(String author) {
        return author.startsWith(ownAuthor(""));
    }

    /**
     * Checks a key and returns it.
     *
     * @throws IllegalArgumentException if the key is invalid; the message states the violated rule
     */
    public static String requireKey(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("a key must not be empty");
        }
        return requirePath("key", key);
    }

    /**
     * Checks a directory and returns it without a trailing {@code /}. The rules are those for keys, but the empty text
     * is allowed and means the root.
     *
     * @throws IllegalArgumentException if the directory is invalid; the message states the violated rule
     */
    public static String requireDirectory(String directory) {
        String path = directory.endsWith("/") ? directory.substring(0, directory.length() - 1) : directory;
        return path.isEmpty() ? path : requirePath("directory", path);
    }

    private static String requirePath(String what, String path) {
        if (path.length() > MAX_BYTES / 3) { // a shorter text cannot exceed the limit
            int bytes = path.getBytes(StandardCharsets.UTF_8).length;
            if (bytes > MAX_BYTES) {
                throw new IllegalArgumentException("a " + what + " of " + bytes + " bytes is longer than " + MAX_BYTES);
            }
        }
        int begin = 0;
        for (int i = 0; i < path.length(); i++) {
            char letter = path.charAt(i);
            if (Character.isISOControl(letter) || (Character.isSurrogate(letter) && !isPair(path, i))) {
                throw new IllegalArgumentException("a " + what + " must be text without control characters");
            }
            if (letter == '/') {
                requirePart(what, path, begin, i);
                begin = i + 1;
            }
        }
        requirePart(what, path, begin, path.length());
        return path;
    }

    private static boolean isPair(String text, int at) {
        return Character.isHighSurrogate(text.charAt(at))
                ? at + 1 < text.length() && Character.isLowSurrogate(text.charAt(at + 1))
                : at > 0 && Character.isHighSurrogate(text.charAt(at - 1));
    }

    private static void requirePart(String what, String path, int begin, int end) {
        int length = end - begin;
        if (length == 0 || (length <= 2 && path.startsWith("..".substring(0, length), begin))) {
            throw new IllegalArgumentException("the " + what + " \"" + path + "\" has the part \""
                    + path.substring(begin, end)
                    + "\"; the parts between slashes must not be empty, \".\" or \"..\"");
        }
    }
}
