package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;

@EnabledOnOs(OS.LINUX)
class BusyPoolIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @AutoClose
    private final Applications applications = new Applications();

    static class Pool {
        @Bean
        DataSource dataSource() {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(DATABASE.server().url());
            pool.setUsername("awa");
            pool.setMaximumPoolSize(1);
            return pool;
        }
    }

    /** Replaces the pool by a proxy of its class, as libraries for tracing do. */
    static class Tracing implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            var proxies = new ProxyFactory(bean);
            proxies.setProxyTargetClass(true);
            return bean instanceof DataSource ? proxies.getProxy() : bean;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void worksWhileTheApplicationHasTheWholePool(boolean isProxied) throws SQLException {
        var context = applications.start(
                isProxied ? List.of(Pool.class, Tracing.class) : List.of(Pool.class),
                "awa.cluster=orders-" + isProxied);
        Awa awa = context.getBean(Awa.class);
        awaiting().until(() -> awa.status().synced());

        try (Connection only = context.getBean(DataSource.class).getConnection()) {
            awaiting().until(() -> awa.keyValue().setText("key", "value").isDone());
            assertFalse(only.isClosed());
        }
    }
}
