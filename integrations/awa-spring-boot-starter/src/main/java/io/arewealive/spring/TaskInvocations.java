package io.arewealive.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;

/**
 * Tells AWA's own invocation of a job or leader task apart from the application's calls, which pass through the same
 * proxy. Thread-safe.
 */
final class TaskInvocations {

    @SuppressWarnings("ThreadLocalUsage") // each application context has its own
    private final ThreadLocal<@Nullable Method> running = new ThreadLocal<>();

    /** Runs a call that invokes the method as a job or leader task. */
    void run(Method method, RunningCalls.Call<Exception> call) throws Exception {
        running.set(method);
        try {
            call.run();
        } finally {
            running.remove();
        }
    }

    /** Returns true if the current thread is running the invoked method as a job or leader task. */
    boolean isTask(MethodInvocation invocation) {
        Method task = running.get();
        if (task == null) {
            return false;
        }
        Class<?> type = AopUtils.getTargetClass(Objects.requireNonNull(invocation.getThis()));
        return task.getDeclaringClass().isAssignableFrom(type)
                && AopUtils.getMostSpecificMethod(task, type)
                        .equals(AopUtils.getMostSpecificMethod(invocation.getMethod(), type));
    }
}
