package io.arewealive.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/** An annotated method of a bean. */
record TaskMethod<A extends Annotation>(Supplier<Object> bean, Class<?> type, Method method, A annotation) {

    TaskMethod {
        if (KotlinDetector.isSuspendingFunction(method)) {
            throw invalid(
                    method,
                    annotation,
                    "is a Kotlin suspend function, so it would return before its work is done;"
                            + " remove \"suspend\", and call the suspending code in runBlocking { ... } inside the function's body");
        }
        if (method.getReturnType() != void.class
                || (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC | Modifier.FINAL)) != 0) {
            throw invalid(method, annotation, "must return void, and must not be private, static or final");
        }
    }

    /**
     * Finds the annotated methods of all beans. The search uses the bean types rather than the instances, so that lazy
     * beans are included.
     */
    static <A extends Annotation> List<TaskMethod<A>> findAll(
            ConfigurableListableBeanFactory beans, Class<A> annotationType) {
        List<TaskMethod<A>> found = new ArrayList<>();
        typesOf(beans).forEach((name, type) -> found.addAll(findIn(() -> beans.getBean(name), type, annotationType)));
        return found;
    }

    /** Returns the target class of each bean by bean name, as far as the class is known without creating the bean. */
    static Map<String, Class<?>> typesOf(ConfigurableListableBeanFactory beans) {
        Map<String, Class<?>> types = new LinkedHashMap<>();
        for (String name : beans.getBeanNamesForType(Object.class, true, false)) {
            String target = ScopedProxyUtils.getTargetBeanName(name);
            Class<?> type =
                    AutoProxyUtils.determineTargetClass(beans, beans.containsBeanDefinition(target) ? target : name);
            if (type != null && !ScopedProxyUtils.isScopedTarget(name)) {
                types.put(name, type);
            }
        }
        return types;
    }

    static <A extends Annotation> List<TaskMethod<A>> findIn(
            Supplier<Object> bean, Class<?> type, Class<A> annotationType) {
        return annotatedIn(type, annotationType).entrySet().stream()
                .map(each -> new TaskMethod<>(bean, type, each.getKey(), each.getValue()))
                .toList();
    }

    /** Returns the methods that have the annotation, including invalid methods. */
    static <A extends Annotation> Map<Method, A> annotatedIn(Class<?> type, Class<A> annotationType) {
        if (!new AnnotatedClasses(annotationType).matches(type) || !isInspectable(type)) {
            return Map.of();
        }
        MethodIntrospector.MetadataLookup<A> lookup =
                method -> AnnotatedElementUtils.findMergedAnnotation(method, annotationType);
        return MethodIntrospector.selectMethods(type, lookup);
    }

    /**
     * Returns true if the methods of the type can be listed. The methods of a library's bean may refer to optional
     * classes that are missing.
     */
    private static boolean isInspectable(Class<?> type) {
        try {
            return ReflectionUtils.getAllDeclaredMethods(type).length > 0;
        } catch (IllegalStateException e) {
            return false;
        }
    }

    void requireOptionalParameter(Class<?>... types) {
        if (method.getParameterCount() > 0 && Stream.of(types).noneMatch(this::takes)) {
            throw invalid(
                    method,
                    annotation,
                    "must have no parameter, or one of type "
                            + Stream.of(types).map(Class::getName).collect(Collectors.joining(" or ")));
        }
    }

    String description() {
        return description(method, annotation);
    }

    private static String description(Method method, Annotation annotation) {
        return "@" + annotation.annotationType().getSimpleName() + " method " + method;
    }

    boolean takes(Class<?> type) {
        return List.of(method.getParameterTypes()).equals(List.of(type));
    }

    /** Calls the method through the proxy of the bean, so that annotations such as {@code @Transactional} apply. */
    void invoke(Object optionalArgument) throws Exception {
        invoke(bean.get(), optionalArgument);
    }

    /**
     * Calls a method that may run indefinitely, bypassing the bean's scoped proxy. The scoped proxy of Spring Cloud
     * holds a lock during a call, which would block a refresh and then all other callers. If the method returns and a
     * refresh has replaced its bean, the method is called again on the new bean.
     */
    void invokeUnscoped(Object optionalArgument, BooleanSupplier mayContinue) throws Exception {
        Object target;
        do {
            target = unscoped();
            invoke(target, optionalArgument);
        } while (mayContinue.getAsBoolean() && isReplaced(target));
    }

    /**
     * Returns true if the bean instance has been replaced. The bean is looked up twice, and both lookups must return
     * the same new instance. Otherwise a prototype bean, which is a new instance on every lookup, would always count as
     * replaced.
     */
    @SuppressWarnings("ReferenceEquality") // a new instance is a replacement even if it is equal
    private boolean isReplaced(Object target) {
        Object current = unscoped();
        return current != target && current == unscoped();
    }

    private Object unscoped() {
        Object found = bean.get();
        return found instanceof ScopedObject scoped ? scoped.getTargetObject() : found;
    }

    private void invoke(Object target, Object optionalArgument) throws Exception {
        Method invocable = AopUtils.selectInvocableMethod(method, target.getClass());
        ReflectionUtils.makeAccessible(invocable);
        try {
            invocable.invoke(target, method.getParameterCount() == 0 ? new Object[0] : new Object[] {optionalArgument});
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
        }
    }

    private static IllegalStateException invalid(Method method, Annotation annotation, String rule) {
        return new IllegalStateException(description(method, annotation) + " " + rule);
    }
}
