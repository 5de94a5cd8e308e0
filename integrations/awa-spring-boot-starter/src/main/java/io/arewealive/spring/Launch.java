package io.arewealive.spring;

import java.util.stream.Stream;
import org.springframework.core.SpringProperties;

/** What has started the application. The callers decide, not the class path, where a test library may also be in production. */
enum Launch {
    APPLICATION,
    /** Spring's test support, which keeps several contexts open whatever the test framework is. */
    TEST_CONTEXT,
    /** A test that starts applications itself, possibly as the instances of one cluster. */
    TEST_CODE,
    /** A run that ends after the refresh of the context, to create a class archive. */
    TRAINING;

    static Launch current() {
        if ("onRefresh".equalsIgnoreCase(SpringProperties.getProperty("spring.context.exit"))) {
            return TRAINING;
        }
        if (isCalledBy("org.springframework.test.", "org.springframework.boot.test.")) {
            return TEST_CONTEXT;
        }
        return isCalledBy(
                        "org.junit.",
                        "org.testng.",
                        "org.spockframework.",
                        "io.cucumber.",
                        "io.kotest.",
                        "org.scalatest.")
                ? TEST_CODE
                : APPLICATION;
    }

    private static boolean isCalledBy(String... packages) {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> Stream.of(packages).anyMatch(frame.getClassName()::startsWith)));
    }
}
