package com.example;

import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Mono;
import @health-package@.Health;
import @health-package@.ReactiveHealthIndicator;

/** A service without AWA code. Its reactive health indicator is down while the file NODE.broken exists. */
@SpringBootApplication
public class Shop {

    public static void main(String[] arguments) {
        SpringApplication.run(Shop.class, arguments);
    }

    @Bean
    ReactiveHealthIndicator queueHealthIndicator(@Value("${awa.node.name}") String node) {
        return () -> Mono.fromCallable(() -> (Files.exists(Path.of(node + ".broken")) ? Health.down() : Health.up()).build());
    }
}
