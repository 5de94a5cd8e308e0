package io.arewealive.spring;

import io.arewealive.testkit.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.AbstractEnvironment;

/** Starts Spring Boot applications with real nodes in this JVM, isolated from its system properties and environment. */
final class Applications implements AutoCloseable {

    private final List<ConfigurableApplicationContext> started = new ArrayList<>();

    ConfigurableApplicationContext start(List<Class<?>> beans, String... properties) {
        return start(context -> {}, beans, properties);
    }

    ConfigurableApplicationContext start(
            ApplicationContextInitializer<ConfigurableApplicationContext> initializer,
            List<Class<?>> beans,
            String... properties) {
        var application = new SpringApplication(Stream.concat(beans.stream(), Stream.of(AwaAutoConfiguration.class))
                .toArray(Class<?>[]::new));
        application.setEnvironment(new AbstractEnvironment() {});
        application.setRegisterShutdownHook(false);
        application.addInitializers(initializer);
        application.setDefaultProperties(Map.of(
                "spring.main.banner-mode",
                "off",
                "logging.level.root",
                "off",
                "awa.node.name",
                "web-" + (started.size() + 1),
                "awa.bind",
                "127.0.0.1",
                "awa.node.port",
                Ports.free(),
                "awa.jmx.enabled",
                "false",
                "awa.data",
                "memory"));
        String[] arguments =
                Stream.of(properties).map(property -> "--" + property).toArray(String[]::new);
        var context = outsideOfTest(() -> application.run(arguments));
        started.add(context);
        return context;
    }

    /** The starter recognizes a test by its callers, which a new thread does not have. */
    static <T> T outsideOfTest(Supplier<T> start) {
        try {
            return CompletableFuture.supplyAsync(start, task -> new Thread(task).start())
                    .join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    /** Returns the property with which another application joins this one. */
    static String joining(ConfigurableApplicationContext other) {
        return "awa.join=127.0.0.1:" + other.getEnvironment().getProperty("awa.node.port");
    }

    static ConditionFactory awaiting() {
        return Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(10));
    }

    @Override
    public void close() {
        for (int i = started.size() - 1; i >= 0; i--) {
            started.get(i).close();
        }
    }
}
