package io.arewealive.core.consensus.keyvalue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyDirectoriesTest {
    private final KvState store = new KvState();

    @Test
    void directoriesWhoseNamesBeginAlikeStayApart() {
        for (String key : List.of("app/a", "app-old/b", "app2/c", "app0", "apples/d")) {
            store.apply(
                    new KvWrite.Set(key, KvValue.of("x"), 0),
                    new WriteContext("test", 0, 10_000, change -> {}, lease -> {}));
        }

        assertEquals(List.of("a"), store.list("app", "", 10).children());
        assertEquals(
                List.of("app-old/", "app/", "app0", "app2/", "apples/"),
                store.list("", "", 10).children());
        assertFalse(store.list("apple", "", 10).exists());
    }
}
