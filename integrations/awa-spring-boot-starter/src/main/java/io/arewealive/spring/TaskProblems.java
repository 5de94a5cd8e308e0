package io.arewealive.spring;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Creates the problems of individual annotated methods. All instances use the same subject for a method, so that they
 * raise only one alert.
 */
final class TaskProblems {
    private TaskProblems() {}

    static Problem skipped(Method method, String message, String remedy) {
        return new Problem(ProblemCode.TASK_SKIPPED, Severity.WARNING, subject(method), message, remedy);
    }

    static Problem unprotected(Method method, String message, String remedy) {
        return new Problem(ProblemCode.TASK_UNPROTECTED, Severity.WARNING, subject(method), message, remedy);
    }

    private static String subject(Method method) {
        return "method " + method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }

    /**
     * Returns a problem for each annotation, such as {@code @Async}, that keeps the method's AWA annotation from
     * working as intended.
     */
    static List<Problem> ofAnnotations(TaskMethod<?> task) {
        Method method = task.method();
        List<Problem> problems = new ArrayList<>();
        if (Stream.of(method, task.type()).anyMatch(each -> AnnotatedElementUtils.hasAnnotation(each, Async.class))) {
            problems.add(unprotected(
                    method,
                    "is @Async: the call returns at once, so its work can overlap on several instances, and failures go unnoticed",
                    "remove @Async"));
        }
        if (task.annotation() instanceof ClusterScheduled) {
            if (AnnotatedElementUtils.hasAnnotation(method, LeaderOnly.class)) {
                problems.add(skipped(
                        method,
                        "is also @LeaderOnly, so a run of its job on another instance does nothing and counts as a success",
                        "remove @LeaderOnly"));
            } else if (AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)) {
                problems.add(unprotected(method, "is also @Scheduled, so every instance runs it", "remove @Scheduled"));
            }
        }
        return problems;
    }
}
