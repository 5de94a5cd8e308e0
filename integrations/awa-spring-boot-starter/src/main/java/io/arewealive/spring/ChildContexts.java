package io.arewealive.spring;

import io.arewealive.status.Problem;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Reports annotated methods in child contexts that do not include the starter. Their annotations have no effect,
 * because a child context does not inherit post-processors. This class creates no beans and does not depend on the
 * node, because a child may be refreshed while its parent is still creating beans. Thread-safe.
 */
final class ChildContexts implements ApplicationListener<ApplicationContextEvent> {
    private static final String CAUSE = "its bean is in a child context, where AWA does not process annotations, so ";
    private static final String REMEDY = "move the bean to the main application context";

    private final Map<ApplicationContext, List<Problem>> byChild = new ConcurrentHashMap<>();

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        if (event instanceof ContextClosedEvent) {
            byChild.remove(event.getApplicationContext());
        } else if (event instanceof ContextRefreshedEvent
                && event.getApplicationContext() instanceof ConfigurableApplicationContext context
                && context.getBeanNamesForType(LeaderOnlyPostProcessor.class, false, false).length == 0) {
            List<Problem> problems = problemsIn(context.getBeanFactory());
            if (!problems.isEmpty()) {
                byChild.put(context, problems);
            }
        }
    }

    private static List<Problem> problemsIn(ConfigurableListableBeanFactory beans) {
        List<Problem> problems = new ArrayList<>();
        for (Class<?> type : TaskMethod.typesOf(beans).values()) {
            for (var annotation : List.of(ClusterScheduled.class, WhileLeader.class)) {
                for (Method method : TaskMethod.annotatedIn(type, annotation).keySet()) {
                    problems.add(TaskProblems.skipped(method, CAUSE + "it never runs", REMEDY));
                }
            }
            for (Method method : TaskMethod.annotatedIn(type, LeaderOnly.class).keySet()) {
                problems.add(TaskProblems.unprotected(method, CAUSE + "every instance executes it", REMEDY));
            }
        }
        return problems;
    }

    /** Returns the problems of all open child contexts. */
    List<Problem> problems() {
        return byChild.values().stream().flatMap(List::stream).toList();
    }
}
