package io.arewealive.benchmarks.instance;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;

/**
 * A web application with Actuator. It prints {@code READY} after its startup. Each line of stdin then names a
 * {@link HealthSwitch} bean, followed by {@code up} or {@code down}.
 */
@SpringBootApplication(proxyBeanMethods = false)
public class Instance {

    /** Runs until stdin is closed. */
    public static void main(String... args) throws IOException {
        ApplicationContext context = SpringApplication.run(Instance.class, args);
        System.out.println("READY");
        try (var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                String[] words = line.split(" ", -1);
                context.getBean(words[0], HealthSwitch.class).setUp(words[1].equals("up"));
            }
        }
        System.exit(0);
    }
}
