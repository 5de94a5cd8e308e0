package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationListener;

class LateMBeansIT {

    @AutoClose
    private final Applications applications = new Applications();

    static class AtReady implements ApplicationListener<ApplicationStartedEvent> {
        private volatile boolean hadMBeans;

        /** Spring Boot publishes this event just before it calls the runners and reports that it is ready. */
        @Override
        public void onApplicationEvent(ApplicationStartedEvent event) {
            hadMBeans = hasMBeans();
        }
    }

    @Test
    void mBeansExistFromReadyUntilClose() {
        var application = applications.start(
                List.of(AtReady.class), "awa.first=true", "awa.cluster=late-mbeans", "awa.jmx.enabled=true");

        assertTrue(application.getBean(AtReady.class).hadMBeans);
        application.close();
        assertFalse(hasMBeans());
    }

    private static boolean hasMBeans() {
        return ManagementFactory.getPlatformMBeanServer().queryNames(null, null).stream()
                .anyMatch(name ->
                        name.toString().contains("late-mbeans") && "Health".equals(name.getKeyProperty("type")));
    }
}
