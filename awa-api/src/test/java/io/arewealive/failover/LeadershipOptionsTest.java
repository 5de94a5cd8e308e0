package io.arewealive.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeadershipOptionsTest {

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a/b", "orders\n"})
    void refusesInvalidGroup(String group) {
        var refusal =
                assertThrows(IllegalArgumentException.class, () -> LeadershipOptions.DEFAULT.withBalancingGroup(group));

        assertTrue(refusal.getMessage().startsWith("\"" + group + "\" is not a valid balancing group"));
    }

    @Test
    void copiesKeepTheOtherOptionsInAnyOrder() {
        var all = new LeadershipOptions(3, true, Optional.of("orders"));

        assertEquals(
                all,
                LeadershipOptions.DEFAULT
                        .withBalancingGroup("orders")
                        .withPriority(3)
                        .withPreemption());
        assertEquals(
                all, LeadershipOptions.DEFAULT.withPreemption().withPriority(3).withBalancingGroup("orders"));
    }
}
