package io.arewealive.benchmarks.admin;

import de.codecentric.boot.admin.server.config.EnableAdminServer;
import java.io.IOException;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A Spring Boot Admin server. It prints {@code READY} after its startup. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableAdminServer
public class AdminServer {

    /** Runs until stdin is closed. */
    public static void main(String... args) throws IOException {
        SpringApplication.run(AdminServer.class, args);
        System.out.println("READY");
        System.in.readAllBytes();
        System.exit(0);
    }
}
