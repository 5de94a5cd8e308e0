package io.arewealive.core.settings.sources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PropertySyntaxTest {
    private static final List<String> KEYS =
            List.of("awa.join", "  awa.a-b", "export AWA_X", "# awa.x\nb", "!x\n\nc", "\tawa.ü");
    private static final List<String> SEPARATORS = List.of("=", " = ", ":", " : ", " ", "\t", "==", " =: ");
    private static final List<String> PARTS = List.of(
            "a",
            "ü",
            " ",
            "\t",
            ",",
            "\\,",
            "\\\\",
            "\\n",
            "\\t",
            "\\b",
            "\\d",
            "C:\\x",
            "\\u00fc",
            "\\uzzzzz",
            "\\:",
            "\\#",
            "#",
            "=",
            "\"",
            "\\\"",
            "\\ ",
            "${env:X}",
            "$1",
            "\\\n  v",
            "\\\r\n# comment\r\n v",
            "\\\n\nv");
    private static final List<String> ENDS = List.of("\n", "\r\n", "\r", " \n\n");

    @Test
    void fileMeansTheSameWithAndWithoutTheLibrary() {
        for (int seed = 0; seed < 5_000; seed++) {
            var random = new Random(seed);
            var text = new StringBuilder();
            for (int line = random.nextInt(4); line >= 0; line--) {
                text.append(any(KEYS, random)).append(any(SEPARATORS, random));
                for (int part = random.nextInt(5); part > 0; part--) {
                    text.append(any(PARTS, random));
                }
                text.append(any(ENDS, random));
            }

            assertEquals(parse(new CommonsSyntax(), text), parse(new JdkSyntax(), text), "seed " + seed + ": " + text);
        }
    }

    private static String any(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<String> parse(PropertySyntax syntax, CharSequence text) {
        List<String> found = new ArrayList<>();
        try {
            syntax.parse(text.toString(), (key, value, line) -> found.add(line + ": [" + key + "] [" + value + "]"));
        } catch (IOException e) {
            found.add("invalid");
        }
        return found;
    }
}
