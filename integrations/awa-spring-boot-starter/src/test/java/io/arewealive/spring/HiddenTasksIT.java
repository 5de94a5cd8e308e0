package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;

/** Beans whose declared type does not show their annotations. */
class HiddenTasksIT {
    public interface Reports {
        void export();

        int runs();
    }

    @Scope(proxyMode = ScopedProxyMode.INTERFACES)
    static class DailyReports implements Reports {
        private final AtomicInteger runs = new AtomicInteger();

        @Override
        @ClusterScheduled(name = "export", fixedRate = "1s")
        public void export() {
            runs.incrementAndGet();
        }

        @Override
        public int runs() {
            return runs.get();
        }
    }

    static class LazyInterface {
        @Bean
        @Lazy
        Reports reports() {
            return new DailyReports();
        }
    }

    static class LazyClass {
        @Bean
        @Lazy
        DailyReports reports() {
            return new DailyReports();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {DailyReports.class, LazyInterface.class, LazyClass.class})
    void jobRunsOnceItsBeanExists(Class<?> source) {
        try (var applications = new Applications()) {
            Reports reports =
                    applications.start(List.of(source), "awa.first=true").getBean(Reports.class);

            awaiting().until(() -> reports.runs() > 0);
        }
    }
}
