package io.arewealive.core.remedy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.spi.RemedyStyle;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SharedTextsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        JAVA_CALLS        | again with: awa node add a HOST PORT, or      | again with: nodes().add("a", host, port), or
        JAVA_CALLS        | good with --replace (awa.node.replace=true),  | good with replace(),
        SPRING_PROPERTIES | another one with --replace, and               | another one with awa.node.replace=true, and
        SERVICE_COMMANDS  | good with --replace (awa.node.replace=true),  | good with the option --replace of awa join,
        COMMANDS          | another one with --replace, and               | another one with --replace, and
        JAVA_CALLS        | Start it with an empty data directory, --name a and --replace (awa.node.replace=true); it \
            | Start it with an empty data directory, name("a") and replace(); it
        JAVA_CALLS        | id 1; `awa node list` shows all               | id 1; nodes().list() shows all
        JAVA_CALLS        | end that with --all                           | end that with maintenance().end(…) without a node
        JAVA_CALLS        | or raise it with awa config set               | or raise it with settings().set(…)
        JAVA_CALLS        | with awa kv list awa/                         | with keyValue().list("awa/")
        JAVA_CALLS        | a new one (awa kv lease grant)                | a new one (keyValue().grant(…))
        JAVA_CALLS        | there is no key awa status                    | there is no key awa status
        """)
    void namesTheRemedyInTheStyleOfThisNode(RemedyStyle style, String text, String expected) {
        assertEquals(expected, SharedTexts.in(style, text));
    }
}
