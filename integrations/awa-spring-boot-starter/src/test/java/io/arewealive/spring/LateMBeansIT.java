package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.Awa;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class LateMBeansIT {

    @AutoClose
    private final Applications applications = new Applications();

    static class DuringStart {
        final boolean hadMBeans = hasMBeans();

        DuringStart(Awa awa) {
            assertEquals("late-mbeans", awa.status().cluster());
        }
    }

    @Test
    void mBeansFollowTheStartAndEndWithTheNode() {
        var application = applications.start(
                List.of(DuringStart.class), "awa.first=true", "awa.cluster=late-mbeans", "awa.jmx.enabled=true");

        assertFalse(application.getBean(DuringStart.class).hadMBeans);
        Applications.awaiting().until(LateMBeansIT::hasMBeans);
        application.close();
        assertFalse(hasMBeans());
    }

    private static boolean hasMBeans() {
        return ManagementFactory.getPlatformMBeanServer().queryNames(null, null).stream()
                .anyMatch(name -> name.toString().contains("late-mbeans"));
    }
}
