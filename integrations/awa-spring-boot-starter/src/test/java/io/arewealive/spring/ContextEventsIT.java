package io.arewealive.spring;

import static io.arewealive.spring.Applications.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.Advised;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;

/** Annotated methods while their context stops, restarts, gets a child, or replaces a bean. */
class ContextEventsIT {
    private final Applications applications = new Applications();

    @AfterEach
    void close() {
        applications.close();
    }

    static class Service {
        @LeaderOnly
        void call(Runnable work) {
            work.run();
        }
    }

    private static boolean isCalled(Service service) {
        var isCalled = new AtomicBoolean();
        service.call(() -> isCalled.set(true));
        return isCalled.get();
    }

    private ConfigurableApplicationContext start(Class<?>... beans) {
        return applications.start(
                List.of(beans), "awa.first=true", "awa.lease=1m", "spring.lifecycle.timeout-per-shutdown-phase=100ms");
    }

    static class ServiceWithTask extends Service {
        @WhileLeader("application")
        void relay() throws InterruptedException {
            new CountDownLatch(1).await();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Service.class, ServiceWithTask.class})
    void callThatFinishesDuringAShutdownStillMakesItsOwnCalls(Class<?> type) {
        var context = start(type);
        Service service = context.getBean(Service.class);
        awaiting().until(() -> isCalled(service));
        List<Boolean> called = new ArrayList<>();

        service.call(() -> {
            context.stop();
            called.add(isCalled(service));
            called.add(Applications.outsideOfTest(() -> isCalled(service)));
        });

        assertEquals(List.of(true, true), called, "by the running call, and by another thread");
        assertFalse(isCalled(service));
        assertFalse(context.getBean(Awa.class).failover().isLeader("application"));
    }

    @Test
    void callThatOutlastsARestartDoesNotEndTheCandidacy() {
        var context = start(Service.class);
        Service service = context.getBean(Service.class);
        awaiting().until(() -> isCalled(service));

        service.call(() -> {
            context.stop();
            context.start();
        });

        assertTrue(isCalled(service));
    }

    static class Loader implements ApplicationRunner {
        private final ConfigurableApplicationContext context;
        private boolean wereTasksActive = true;

        Loader(ConfigurableApplicationContext context) {
            this.context = context;
        }

        @Override
        public void run(ApplicationArguments arguments) {
            new SpringApplicationBuilder(Service.class).parent(context).run().close();
            wereTasksActive = context.getBean(TaskLifecycle.class).active().isPresent();
        }
    }

    @Test
    void readyChildContextStartsNoTasks() {
        assertFalse(start(Loader.class).getBean(Loader.class).wereTasksActive);
    }

    /** Like the refresh scope of Spring Cloud, this one can replace its beans. */
    static class Refreshable implements BeanFactoryPostProcessor {
        private final Map<String, Object> beans = new ConcurrentHashMap<>();
        private final BlockingQueue<CountDownLatch> tasks = new LinkedBlockingQueue<>();

        @Override
        public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
            factory.registerScope("refresh", new SimpleThreadScope() {
                @Override
                public Object get(String name, ObjectFactory<?> creator) {
                    return beans.computeIfAbsent(name, unused -> creator.getObject());
                }
            });
        }
    }

    @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
    static class Inbox {
        private final Refreshable scope;

        Inbox(Refreshable scope) {
            this.scope = scope;
        }

        @WhileLeader("inbox")
        void read() throws InterruptedException {
            var end = new CountDownLatch(1);
            scope.tasks.add(end);
            end.await();
        }
    }

    /** The proxy of Spring Cloud holds a lock during each call, for which a refresh waits. */
    @Test
    void leaderTaskBlocksNoRefreshAndContinuesInTheNewBean() throws InterruptedException {
        var context = start(Refreshable.class, Inbox.class);
        Refreshable scope = context.getBean(Refreshable.class);
        CountDownLatch end = scope.tasks.poll(1, TimeUnit.MINUTES);
        List<String> proxied = new CopyOnWriteArrayList<>();
        ((Advised) context.getBean(Inbox.class))
                .addAdvice((MethodBeforeAdvice) (method, arguments, target) -> proxied.add(method.getName()));

        scope.beans.clear();
        end.countDown();

        assertNotNull(scope.tasks.poll(1, TimeUnit.MINUTES));
        assertEquals(List.of(), proxied);
    }

    @Test
    void healthGroupMayNameAwaWhileItIsDisabled() {
        var context = applications.start(List.of(), "awa.enabled=false");

        assertEquals(
                Status.UNKNOWN,
                context.getBean("awaHealthIndicator", HealthIndicator.class)
                        .health()
                        .getStatus());
    }
}
