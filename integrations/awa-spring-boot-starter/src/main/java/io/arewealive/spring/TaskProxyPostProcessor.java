package io.arewealive.spring;

import java.lang.annotation.Annotation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.SmartInstantiationAwareBeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Adapts Spring's proxies of the beans that have annotated methods. This post-processor creates no proxy. It has no
 * order, so that it runs after the post-processors that do.
 */
final class TaskProxyPostProcessor implements SmartInstantiationAwareBeanPostProcessor {

    private final TaskInvocations invocations = new TaskInvocations();
    private final boolean hasTransactions = ClassUtils.isPresent(
            "org.springframework.transaction.interceptor.TransactionInterceptor",
            TaskProxyPostProcessor.class.getClassLoader());

    TaskInvocations invocations() {
        return invocations;
    }

    /** Adapts the proxy of a bean in a circular reference, which is not passed to the other method. */
    @Override
    public Object getEarlyBeanReference(Object bean, String name) {
        return postProcessAfterInitialization(bean, name);
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        for (Object layer = bean; layer instanceof Advised proxy; layer = AopProxyUtils.getSingletonTarget(layer)) {
            if (!proxy.isFrozen()) {
                adapt(proxy, AopProxyUtils.ultimateTargetClass(bean));
            }
        }
        return bean;
    }

    private void adapt(Advised proxy, Class<?> type) {
        boolean hasTask = has(type, ClusterScheduled.class) || has(type, WhileLeader.class);
        if (hasTask && hasTransactions) {
            RollbackOnInterrupt.addTo(proxy, invocations);
        }
        if (hasTask || has(type, LeaderOnly.class)) {
            AsyncUnlessTask.addTo(proxy, invocations);
        }
    }

    private static boolean has(Class<?> type, Class<? extends Annotation> annotation) {
        return !TaskMethod.annotatedIn(type, annotation).isEmpty();
    }
}
