package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.samples.clinic.Reminders;

class TaskMethodTest {

    @Test
    void findsMethodsOfAnApplicationInASpringPackage() {
        var beans = new DefaultListableBeanFactory();
        beans.registerBeanDefinition("reminders", new RootBeanDefinition(Reminders.class));

        List<String> found = TaskMethod.findAll(beans, WhileLeader.class).stream()
                .map(task -> task.method().getName())
                .toList();

        assertEquals(List.of("send"), found);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Subclass.class,
                Overriding.class,
                Implementation.class,
                DefaultUser.class,
                SubclassOfImplementation.class
            })
    void findsInheritedAnnotations(Class<?> type) {
        assertEquals(1, TaskMethod.annotatedIn(type, LeaderOnly.class).size());
    }

    @Test
    void skipsClassesWithOtherAnnotations() {
        assertFalse(new AnnotatedClasses(WhileLeader.class).matches(Subclass.class));
    }

    static class Parent {
        @LeaderOnly("cleanup")
        void run() {}
    }

    static class Subclass extends Parent {}

    static class Overriding extends Subclass {
        @Override
        void run() {}
    }

    interface Task<T> {
        @LeaderOnly("cleanup")
        void run(T argument);
    }

    interface TextTask extends Task<String> {}

    static class Implementation implements TextTask {
        @Override
        public void run(String argument) {}
    }

    static class SubclassOfImplementation extends Implementation {}

    interface WithDefault {
        @LeaderOnly("cleanup")
        default void run() {}
    }

    static class DefaultUser implements WithDefault {}
}
