package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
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
}
