package io.arewealive.testkit.fake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.Awa;
import org.junit.jupiter.api.Test;

class RestrictedTest {

    @Test
    void allowsOnlyListedMethodsOfNodeAndItsParts() {
        Awa awa = Restricted.to(new FakeAwa("demo", "web-1"), "nodes", "version");

        assertEquals(1, awa.nodes().version());
        assertThrows(UnsupportedOperationException.class, awa::keyValue);
        assertThrows(UnsupportedOperationException.class, () -> awa.nodes().add("web-2", "127.0.0.1", 7801));
    }
}
