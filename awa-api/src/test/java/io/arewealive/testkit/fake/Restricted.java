package io.arewealive.testkit.fake;

import io.arewealive.Awa;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Set;

/** Limits what the code under test may call, so that an interface that should only read fails when it changes anything. */
public final class Restricted {

    private Restricted() {}

    /** Returns a view of the node in which all other methods throw, including those of its parts such as {@link Awa#log}. */
    public static Awa to(Awa awa, String... methods) {
        return view(Awa.class, awa, Set.of(methods));
    }

    private static <T> T view(Class<T> type, Object target, Set<String> methods) {
        return type.cast(Proxy.newProxyInstance(
                Awa.class.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    if (!methods.contains(method.getName())) {
                        throw new UnsupportedOperationException(method.getName());
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return isPart(method.getReturnType()) ? view(method.getReturnType(), result, methods) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }

    private static boolean isPart(Class<?> type) {
        return type.isInterface() && !type.isSealed() && type.getName().startsWith("io.arewealive.");
    }
}
