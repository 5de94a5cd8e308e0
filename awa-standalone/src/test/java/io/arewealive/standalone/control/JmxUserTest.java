package io.arewealive.standalone.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.config.Setting;
import io.arewealive.testkit.fake.FakeAwa;
import io.arewealive.testkit.fake.FakeContext;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JmxUserTest {

    @Test
    void userNeedsAPasswordAndMayOnlyReadByDefault() {
        var awa = new FakeAwa("shop", "n1");
        var context = new FakeContext(awa);
        context.settings.putAll(Map.of(
                "awa.jmx.users.a.password",
                "first",
                "awa.jmx.users.b.password",
                "second",
                "awa.jmx.users.b.role",
                "Operator",
                "awa.jmx.users.c.role",
                "operator",
                "awa.tie-breaker.password",
                "other"));
        awa.setEffectiveSettings(() -> context.settings.keySet().stream()
                .sorted()
                .map(key -> new Setting(key, "***", "", false, ""))
                .toList());

        assertEquals(
                List.of(new JmxUser("a", UserRole.MONITOR, "first"), new JmxUser("b", UserRole.OPERATOR, "second")),
                JmxUser.of(context));
        assertEquals("[a (monitor), b (operator)]", JmxUser.of(context).toString());
    }
}
