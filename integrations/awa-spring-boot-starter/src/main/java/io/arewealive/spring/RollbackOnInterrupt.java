package io.arewealive.spring;

import java.nio.channels.ClosedByInterruptException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.support.AopUtils;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * Rolls back the transaction of a job or leader task that fails because it was interrupted. Spring would commit the
 * unfinished work, because {@link InterruptedException} is a checked exception. This class needs spring-tx, which is
 * optional.
 */
record RollbackOnInterrupt(TransactionInterceptor transactions, TaskInvocations tasks) implements MethodInterceptor {

    private static final int MAX_CAUSES = 20;

    /** Adds this interceptor just inside each transaction interceptor of the proxy. */
    static void addTo(Advised proxy, TaskInvocations tasks) {
        Advisor[] advisors = proxy.getAdvisors();
        for (int i = advisors.length - 1; i >= 0; i--) {
            boolean isAdded = i + 1 < advisors.length && advisors[i + 1].getAdvice() instanceof RollbackOnInterrupt;
            if (!isAdded && advisors[i].getAdvice() instanceof TransactionInterceptor transactions) {
                proxy.addAdvice(i + 1, new RollbackOnInterrupt(transactions, tasks));
            }
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        try {
            return invocation.proceed();
        } catch (Exception e) {
            if (tasks.isTask(invocation) && needsRollback(invocation, e)) {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            }
            throw e;
        }
    }

    private boolean needsRollback(MethodInvocation invocation, Exception failure) {
        TransactionAttributeSource source = transactions.getTransactionAttributeSource();
        Class<?> type = AopUtils.getTargetClass(Objects.requireNonNull(invocation.getThis()));
        TransactionAttribute attribute =
                source == null ? null : source.getTransactionAttribute(invocation.getMethod(), type);
        List<Throwable> causes = Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        return attribute != null && isInterruption(causes) && !hasRule(attribute, causes);
    }

    /** A library may wrap the interruption in its own checked exception, or only restore the interrupt status. */
    private static boolean isInterruption(List<Throwable> causes) {
        return Thread.currentThread().isInterrupted()
                || causes.stream()
                        .anyMatch(each ->
                                each instanceof InterruptedException || each instanceof ClosedByInterruptException);
    }

    /**
     * Returns true if the application has a rule for the failure, which Spring then applies. A {@code noRollbackFor}
     * rule for the interruption also counts if another exception wraps the interruption.
     */
    private static boolean hasRule(TransactionAttribute attribute, List<Throwable> causes) {
        return attribute instanceof RuleBasedTransactionAttribute ruled
                && ruled.getRollbackRules().stream()
                        .anyMatch(rule -> rule.getDepth(causes.get(0)) >= 0
                                || (rule instanceof NoRollbackRuleAttribute
                                        && causes.stream()
                                                .anyMatch(each -> each instanceof InterruptedException
                                                        && rule.getDepth(each) >= 0)));
    }
}
