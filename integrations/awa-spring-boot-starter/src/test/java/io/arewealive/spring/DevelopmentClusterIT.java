package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.JavaProgram;
import io.arewealive.testkit.Manual;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the bean with which the manual gives each developer a separate cluster. */
class DevelopmentClusterIT {

    private static final String PROGRAM = """
            import io.arewealive.Awa;
            import io.arewealive.spring.*;
            import java.util.List;
            import org.springframework.boot.SpringApplication;
            import org.springframework.context.annotation.*;

            public class Orders {
                public static void main(String[] arguments) {
                    for (String user : List.of("first last", "m\\u00fcller", "m\\u00f6ller", "\\u65e5\\u672c", "DOMAIN\\\\user")) {
                        System.setProperty("user.name", user);
                        try (var context = SpringApplication.run(new Class<?>[] {Orders.class, AwaAutoConfiguration.class}, arguments)) {
                            System.out.println("cluster " + context.getBean(Awa.class).status().cluster());
                        }
                    }
                }
            /* bean */
            }
            """;

    @Test
    void everyUserNameGivesItsOwnCluster(@TempDir Path home) throws Exception {
        String bean = Manual.block("local-development.md", "java", "user.name");
        Files.writeString(home.resolve("Orders.java"), PROGRAM.replace("/* bean */", bean));

        try (var program = new JavaProgram(
                home,
                List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        "Orders.java",
                        "--spring.profiles.active=dev",
                        "--spring.application.name=orders",
                        "--awa.cluster=orders",
                        "--awa.first=true",
                        "--awa.data=memory",
                        "--awa.bind=127.0.0.1",
                        "--awa.node.port=0"))) {
            assertEquals(0, program.awaitExit(), program.output());

            long clusters = program.output()
                    .lines()
                    .filter(line -> line.startsWith("cluster orders-dev-"))
                    .distinct()
                    .count();
            assertEquals(5, clusters, program.output());
        }
    }
}
