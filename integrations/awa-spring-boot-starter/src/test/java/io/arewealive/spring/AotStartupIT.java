package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.fail;

import io.arewealive.Awa;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.AnnotationConfigUtils;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** An application that was built with Spring AOT is started with {@code awa.enabled=false}. */
class AotStartupIT {
    private final GenericApplicationContext context = new GenericApplicationContext();

    record OptionalUser(Optional<Awa> optional, ObjectProvider<Awa> provider) {}

    record RequiringUser(Awa awa) {}

    @BeforeEach
    void disableTheNode() {
        context.getEnvironment()
                .getPropertySources()
                .addFirst(new MapPropertySource("test", Map.of("awa.enabled", "false")));
        AnnotationConfigUtils.registerAnnotationConfigProcessors(context);
        context.registerBean(AwaAutoConfiguration.NODE_BEAN, Awa.class, () -> fail("the node was started"));
        context.addBeanFactoryPostProcessor(new AotStartup(
                List.of(BeanSwitch.NODE.property, BeanSwitch.HEALTH.property),
                List.of(AwaAutoConfiguration.NODE_BEAN)));
    }

    @AfterEach
    void close() {
        context.close();
    }

    @Test
    void optionalInjectionPointsGetNoNode() {
        context.registerBean(OptionalUser.class);
        context.refresh();

        OptionalUser user = context.getBean(OptionalUser.class);
        assertEquals(Optional.empty(), user.optional());
        assertNull(user.provider().getIfAvailable());
        assertNull(user.provider().getIfUnique());
    }

    @Test
    void requiredInjectionPointGetsAnIdleNode() throws InterruptedException {
        context.registerBean(RequiringUser.class);
        context.registerBean(OptionalUser.class);
        context.refresh();

        assertFalse(context.getBean(RequiringUser.class).awa().awaitJoined(Duration.ZERO));
        assertEquals(Optional.empty(), context.getBean(OptionalUser.class).optional());
    }
}
