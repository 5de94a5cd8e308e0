package io.arewealive.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Optional;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.ComposablePointcut;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMethodMatcher;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Intercepts {@link LeaderOnly} methods ahead of other advice, so that a skipped call opens no transaction. Also passes
 * beans that are created after the application is ready to {@link ActiveTasks}.
 */
@SuppressWarnings("serial") // never serialized
final class LeaderOnlyPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor
        implements SmartInitializingSingleton {

    private final ObjectProvider<TaskLifecycle> lifecycleBean;
    private volatile Optional<TaskLifecycle> lifecycle = Optional.empty();

    LeaderOnlyPostProcessor(ObjectProvider<TaskLifecycle> lifecycleBean) {
        this.lifecycleBean = lifecycleBean;
        MethodInterceptor interceptor = this::intercept;
        var methods = new ComposablePointcut(
                new AnnotatedClasses(LeaderOnly.class), new AnnotationMethodMatcher(LeaderOnly.class, true));
        advisor = new DefaultPointcutAdvisor(methods, interceptor);
        setBeforeExistingAdvisors(true);
        setProxyTargetClass(true);
    }

    /**
     * Looks up the {@link TaskLifecycle}. An earlier lookup would create the node and the {@code DataSource} before the
     * other post-processors exist.
     */
    @Override
    public void afterSingletonsInstantiated() {
        lifecycle = Optional.ofNullable(lifecycleBean.getIfAvailable());
        if (lifecycle.isEmpty()) {
            LogFactory.getLog("io.arewealive")
                    .info("awa.enabled is false: this instance runs no jobs and no leader tasks");
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        lifecycle.flatMap(TaskLifecycle::active).ifPresent(tasks -> tasks.created(name, bean));
        return super.postProcessAfterInitialization(bean, name);
    }

    private @Nullable Object intercept(MethodInvocation invocation) throws Throwable {
        Optional<ActiveTasks> tasks = lifecycle.flatMap(TaskLifecycle::latest);
        if (tasks.isPresent()) {
            Class<?> type = AopUtils.getTargetClass(Objects.requireNonNull(invocation.getThis()));
            Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(), type);
            LeaderOnly annotation = AnnotatedElementUtils.findMergedAnnotation(method, LeaderOnly.class);
            tasks.get().proceedIfLeader(method, Objects.requireNonNull(annotation), invocation);
        }
        return null;
    }
}
