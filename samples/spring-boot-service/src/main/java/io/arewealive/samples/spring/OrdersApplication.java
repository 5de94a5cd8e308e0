package io.arewealive.samples.spring;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A service that runs in several instances, which form a cluster. */
@SpringBootApplication
@EnableScheduling
public class OrdersApplication {

    /** Arguments: properties, such as {@code --awa.node.name=web-1}. */
    public static void main(String... args) {
        SpringApplication.run(OrdersApplication.class, args);
    }
}
