package io.arewealive.spring;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import org.springframework.aop.ClassFilter;
import org.springframework.util.ReflectionUtils;

/**
 * Selects the classes that declare or inherit a method with the given annotation. This is a fast pre-filter: Spring's
 * own search resolves bridge methods and generic types, and is too slow to run for every bean at startup.
 *
 * @param annotation an annotation that is allowed only on methods, so that it cannot be a meta-annotation
 */
record AnnotatedClasses(Class<? extends Annotation> annotation) implements ClassFilter {

    /** Packages that declare most of an application's beans, but none with a task. Not all of Spring, whose samples may. */
    private static final List<String> FRAMEWORKS = List.of(
            "java.",
            "jakarta.",
            "com.zaxxer.",
            "org.hibernate.",
            "org.springframework.aop.",
            "org.springframework.beans.",
            "org.springframework.boot.",
            "org.springframework.context.",
            "org.springframework.data.",
            "org.springframework.orm.",
            "org.springframework.transaction.",
            "org.springframework.web.");

    @Override
    public boolean matches(Class<?> type) {
        try {
            return hasAnnotatedMethod(type);
        } catch (IllegalStateException | LinkageError e) {
            return true; // a referenced class is missing, so let Spring's search decide
        }
    }

    private boolean hasAnnotatedMethod(Class<?> type) {
        for (String framework : FRAMEWORKS) {
            if (type.getName().startsWith(framework)) {
                return false;
            }
        }
        for (Method method : ReflectionUtils.getDeclaredMethods(type)) {
            if (method.isAnnotationPresent(annotation)) {
                return true;
            }
        }
        for (Class<?> implemented : type.getInterfaces()) {
            if (hasAnnotatedMethod(implemented)) {
                return true;
            }
        }
        Class<?> parent = type.getSuperclass();
        return parent != null && hasAnnotatedMethod(parent);
    }
}
