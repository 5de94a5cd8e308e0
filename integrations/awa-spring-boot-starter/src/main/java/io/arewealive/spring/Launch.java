package io.arewealive.spring;

import java.util.stream.Stream;
import org.springframework.core.SpringProperties;

/**
 * How the application was launched. Tests are detected from the call stack rather than the class path, because a test
 * library may also be on the class path in production.
 */
enum Launch {
    APPLICATION,
    /** Launched by Spring's test support, which keeps several contexts open, regardless of the test framework. */
    TEST_CONTEXT,
    /** Launched directly by test code, which may start several applications as the instances of one cluster. */
    TEST_CODE,
    /** A training run that exits after the context refresh, to create a class data sharing (CDS) archive. */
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
