package io.arewealive.spring;

import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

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
     * Returns a problem if AspectJ has woven {@code @Async} into the method. {@link AsyncUnlessTask} can adapt only a
     * proxy.
     */
    static Optional<Problem> ofWovenAsync(TaskMethod<?> task, BeanFactory beans) {
        boolean isWoven = beans.containsBean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME)
                && Stream.of(task.method(), task.type())
                        .anyMatch(each -> AnnotatedElementUtils.hasAnnotation(each, Async.class));
        return isWoven
                ? Optional.of(unprotected(
                        task.method(),
                        "is @Async in AspectJ mode: the call returns at once, so its work can overlap on several instances, and failures go unnoticed",
                        "remove @Async"))
                : Optional.empty();
    }
}
