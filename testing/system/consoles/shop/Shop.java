package shop;

import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** An application without AWA code. Its queue is down while the file that the property shop.broken names exists. */
@SpringBootApplication
public class Shop {

    public static void main(String[] args) {
        SpringApplication.run(Shop.class, args);
        System.out.println("READY");
    }

    @Bean
    HealthIndicator queueHealthIndicator(@Value("${shop.broken}") String marker) {
        return () -> (Files.exists(Path.of(marker)) ? Health.down() : Health.up()).build();
    }
}
