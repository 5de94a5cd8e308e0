package io.arewealive.core.fleet.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.testkit.RandomInput;
import jakarta.json.JsonException;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("H18")
class RelaxedJsonTest {

    private static final JsonProvider JSON = JsonProvider.provider();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{level:'services'}|{\"level\":\"services\"}",
                "{'a':'it''s'}|",
                "{'a':'it\\'s \"so\"'}|{\"a\":\"it's \\\"so\\\"\"}",
                "{a:[1,2,],b:{c:true,},}|{\"a\":[1,2],\"b\":{\"c\":true}}",
                "{group:node-10.a, n:-1.5e3, no:007}|{\"group\":\"node-10.a\",\"n\":-1.5e3,\"no\":\"007\"}",
                "{true:null, 10:1}|{\"true\":null,\"10\":1}",
                "{a:'x#y'} # the end|{\"a\":\"x#y\"}",
                "{\"a\":\"\\\\\"}|{\"a\":\"\\\\\"}"
            })
    void acceptsRelaxedSyntax(String input, String expected) {
        if (expected == null) {
            assertThrows(JsonException.class, () -> parse(RelaxedJson.strict(input)));
        } else {
            assertEquals(parse(expected), parse(RelaxedJson.strict(input)));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "{a", "{a:", "{'a", "{\"a\\", "}", "{a b}", "{:}", "[,]"})
    void rejectsInvalidJson(String input) {
        assertThrows(JsonException.class, () -> parse(RelaxedJson.strict(input)));
    }

    @Test
    void preservesStrictJson() {
        RandomInput.check(300, input -> {
            Map<String, Object> members = new HashMap<>();
            input.list(0, 4, () -> input.text(8)).forEach(name -> members.put(name, value(input)));
            String strict = JSON.createObjectBuilder(members).build().toString();

            assertEquals(parse(strict), parse(RelaxedJson.strict(strict)));
        });
    }

    private static Object value(RandomInput input) {
        return input.oneOf(List.<Object>of(
                input.text(8), input.anyLong(), input.anyBoolean(), input.list(0, 3, () -> input.text(8))));
    }

    private static JsonValue parse(String text) {
        try (var reader = JSON.createReader(new StringReader(text))) {
            return reader.readValue();
        }
    }
}
