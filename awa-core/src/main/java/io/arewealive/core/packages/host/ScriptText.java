package io.arewealive.core.packages.host;

import io.arewealive.core.base.files.SmallFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds mistakes in a control script by reading its text, because a test call of {@code fence} could power off a host.
 * Recognizes only the common script patterns.
 */
final class ScriptText {
    private static final int MAX_BYTES = 64 * 1024;
    private static final Pattern COMMENT = Pattern.compile("(?m)(?:^|\\s)#.*");
    private static final Pattern FENCE = Pattern.compile("\\bfence\\b");
    private static final Pattern TOKEN = Pattern.compile(
            "(?<open>\\bcase\\s+\\S+\\s+in\\b)|(?<close>\\besac\\b)|(?<start>\\bstart[\"']?\\s*[|)])|(?<other>[\\s;(|]\\*\\s*\\))|(?<failure>\\bexit\\s+[1-9])");

    /** The position of the scan within a {@code case} statement. */
    private enum Branch {
        BEFORE_START,
        AFTER_START,
        DEFAULT
    }

    private ScriptText() {}

    /** Returns a warning if the script would fail for {@code fence}. */
    static Optional<String> fenceWarning(Path script) {
        try {
            return SmallFile.read(script, MAX_BYTES)
                    .map(SmallFile::decode)
                    .filter(ScriptText::rejectsFence)
                    .map(
                            any -> script
                                    + " fails for the argument fence, so the loss of a host blocks the package; unless it needs a fence, add this line before *): fence) exit 0 ;;");
        } catch (IOException e) {
            return Optional.empty(); // an executable does not have to be readable
        }
    }

    static boolean rejectsFence(String text) {
        String code = COMMENT.matcher(text).replaceAll("");
        if (FENCE.matcher(code).find()) {
            return false;
        }
        Deque<Branch> cases = new ArrayDeque<>();
        Matcher token = TOKEN.matcher(code);
        while (token.find()) {
            if (token.group("open") != null) {
                cases.push(Branch.BEFORE_START);
            } else if (token.group("close") != null) {
                cases.poll();
            } else if (token.group("start") != null && cases.peek() == Branch.BEFORE_START) {
                cases.pop();
                cases.push(Branch.AFTER_START);
            } else if (token.group("other") != null && cases.peek() == Branch.AFTER_START) {
                cases.pop();
                cases.push(Branch.DEFAULT);
            } else if (token.group("failure") != null && cases.peek() == Branch.DEFAULT) {
                return true;
            }
        }
        return false;
    }
}
