package io.arewealive.core.fleet.check;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckDefinitionTest {

    /** If one of these texts were accepted, some checks would be skipped without notice. */
    @ParameterizedTest
    @Tag("G11")
    @ValueSource(
            strings = {
                "",
                "[]",
                "null",
                "1",
                "{}",
                "{\"a\":{\"type\":\"jvm\"}",
                "{\"a\":{\"type\":\"jvm\"}} {\"b\":{\"type\":\"jvm\"}}",
                "{\"a\":{\"type\":\"jvm\"}} garbage",
                "{\"a\":{\"type\":\"jvm\"},\"a\":{\"type\":\"disk\"}}",
                "{\"a\":{\"type\":\"jvm\",\"type\":\"disk\"}}",
                "{\"a\":[]}"
            })
    void rejectsTextWithAnyInvalidPart(String text) {
        String why = String.valueOf(assertThrows(IllegalArgumentException.class, () -> CheckDefinition.read(text))
                .getMessage());

        assertTrue(why.contains("check"), why);
    }
}
