package io.arewealive.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanDefinitionHolder;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.beans.factory.support.AutowireCandidateResolver;

/**
 * Hides one bean from optional injection points, such as {@code Optional} and {@code ObjectProvider.getIfAvailable()}.
 */
record RequiredOnlyResolver(AutowireCandidateResolver delegate, String beanName) implements AutowireCandidateResolver {

    /**
     * Hides the bean from optional dependencies and from fallback matches. If a search finds no bean, Spring repeats
     * the search with a fallback descriptor. That descriptor does not record that the dependency is optional, so the
     * second search would otherwise inject the bean into an optional dependency.
     */
    @Override
    public boolean isAutowireCandidate(BeanDefinitionHolder bean, DependencyDescriptor descriptor) {
        if (bean.getBeanName().equals(beanName) && (!isRequired(descriptor) || descriptor.fallbackMatchAllowed())) {
            return false;
        }
        return delegate.isAutowireCandidate(bean, descriptor);
    }

    @Override
    public boolean isRequired(DependencyDescriptor descriptor) {
        return delegate.isRequired(descriptor);
    }

    @Override
    public boolean hasQualifier(DependencyDescriptor descriptor) {
        return delegate.hasQualifier(descriptor);
    }

    @Override
    public @Nullable String getSuggestedName(DependencyDescriptor descriptor) {
        return delegate.getSuggestedName(descriptor);
    }

    @Override
    public @Nullable Object getSuggestedValue(DependencyDescriptor descriptor) {
        return delegate.getSuggestedValue(descriptor);
    }

    @Override
    public @Nullable Object getLazyResolutionProxyIfNecessary(DependencyDescriptor descriptor, @Nullable String name) {
        return delegate.getLazyResolutionProxyIfNecessary(descriptor, name);
    }

    @Override
    public @Nullable Class<?> getLazyResolutionProxyClass(DependencyDescriptor descriptor, @Nullable String name) {
        return delegate.getLazyResolutionProxyClass(descriptor, name);
    }

    @Override
    public AutowireCandidateResolver cloneIfNecessary() {
        return new RequiredOnlyResolver(delegate.cloneIfNecessary(), beanName);
    }
}
