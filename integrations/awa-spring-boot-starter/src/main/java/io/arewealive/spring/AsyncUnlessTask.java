package io.arewealive.spring;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.DefaultPointcutAdvisor;

/**
 * Applies {@code @Async} only to the application's calls. A job or leader task already has its own thread, and must stay
 * on it, so that AWA can wait for the work, interrupt it and see its failure.
 */
record AsyncUnlessTask(AsyncExecutionInterceptor async, TaskInvocations tasks) implements MethodInterceptor {

    /**
     * Replaces Spring's interceptor for {@code @Async}. The replacement is the outermost advice, so that a
     * {@link LeaderOnly} call is checked and tracked on the thread that does its work.
     */
    static void addTo(Advised proxy, TaskInvocations tasks) {
        for (Advisor advisor : proxy.getAdvisors()) {
            if (advisor instanceof PointcutAdvisor methods
                    && advisor.getAdvice() instanceof AsyncExecutionInterceptor async) {
                proxy.removeAdvisor(advisor);
                proxy.addAdvisor(
                        0, new DefaultPointcutAdvisor(methods.getPointcut(), new AsyncUnlessTask(async, tasks)));
            }
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        return tasks.isTask(invocation) ? invocation.proceed() : async.invoke(invocation);
    }
}
