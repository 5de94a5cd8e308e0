package io.arewealive.spring;

import io.arewealive.testkit.MavenProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Builds the application in {@code src/test/resources/host} as a user would: by Maven, with the BOM and the archives of this build. */
record HostBuild(Path directory) {

    private static final List<String> MODULES = List.of(
            "awa-api",
            "awa-core",
            "awa-jmx",
            "integrations/awa-bom",
            "integrations/awa-http",
            "integrations/awa-shedlock",
            "integrations/awa-spring-boot-starter");

    /** Returns the executable jar for a version of Spring Boot. */
    Path jar(String springBoot) throws IOException, InterruptedException {
        return shop(springBoot).build(pom(springBoot, "spring-boot-starter")).resolve("shop.jar");
    }

    /** Like {@link #jar}, with Spring Security. */
    Path securedJar(String springBoot) throws IOException, InterruptedException {
        return shop(springBoot)
                .with("src/main/java/com/example/Security.java", source("Security.java"))
                .build(pom(springBoot, "spring-boot-starter-security"))
                .resolve("shop.jar");
    }

    /** Returns the executable jar of another application, which consists of the class {@code com.example.Shop} and has further dependencies. */
    Path jar(String springBoot, String source, String dependencies) throws IOException, InterruptedException {
        return project(springBoot)
                .with("src/main/java/com/example/Shop.java", source)
                .build(pom(springBoot, "spring-boot-starter").replace("<!-- further dependencies -->", dependencies))
                .resolve("shop.jar");
    }

    /** Returns an empty project that can use the starter. */
    MavenProject project(String name) {
        return new MavenProject(directory.resolve(name), MODULES);
    }

    /** Returns the content of a file in {@code src/test/resources/host}. */
    static String source(String file) throws IOException {
        return Files.readString(Path.of("src/test/resources/host", file));
    }

    private MavenProject shop(String springBoot) throws IOException {
        return project(springBoot)
                .with("src/main/java/com/example/Shop.java", source("Shop.java"))
                .with("src/main/resources/application.properties", source("application.properties"));
    }

    private static String pom(String springBoot, String starter) throws IOException {
        return source("pom.xml").replace("@spring-boot@", springBoot).replace("@starter@", starter);
    }
}
