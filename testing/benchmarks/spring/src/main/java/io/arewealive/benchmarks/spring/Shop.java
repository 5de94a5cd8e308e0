package io.arewealive.benchmarks.spring;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * A web application with JPA. After its startup, it prints {@code READY}, its port, and the CPU time of its main thread in
 * nanoseconds. If it has the starter, it prints {@code JOINED} when its node has joined.
 */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class Shop {

    /** Used by reflection, because the same classes also run without AWA. */
    private static final String AWA = "io.arewealive.Awa";

    private final Purchases purchases;

    Shop(Purchases purchases) {
        this.purchases = purchases;
    }

    @GetMapping("/purchases/{article}")
    long count(@PathVariable String article) {
        return purchases.countByArticle(article);
    }

    /** Runs until stdin is closed. */
    public static void main(String... args) throws IOException, ReflectiveOperationException {
        ApplicationContext context = SpringApplication.run(Shop.class, args);
        System.out.println("READY");
System.out.println("PORT " + context.getEnvironment().getProperty("local.server.port"));
        System.out.println("MAIN_CPU " + ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime());
        if (ClassUtils.isPresent(AWA, Shop.class.getClassLoader()) && awaitJoined(context)) {
            System.out.println("JOINED");
        }
        System.in.readAllBytes();
        System.exit(0);
    }

    private static boolean awaitJoined(ApplicationContext context) throws ReflectiveOperationException {
        Class<?> awa = Class.forName(AWA);
        return (Boolean)
                awa.getMethod("awaitJoined", Duration.class).invoke(context.getBean(awa), Duration.ofMinutes(1));
    }
}
