package io.arewealive.spring;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Records how the starter's conditions were evaluated during a Spring AOT build, in the bean definition of
 * {@link AotStartup}. Spring calls this class after it has registered the starter's beans. Without AOT, it registers
 * nothing.
 */
final class AotRecorder implements ImportBeanDefinitionRegistrar {

    private final Environment environment;

    AotRecorder(Environment environment) {
        this.environment = environment;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
        if (!SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING)) {
            return;
        }
        List<String> switchedOn = Stream.of(BeanSwitch.values())
                .filter(each -> each.isOn(environment))
                .map(each -> each.property)
                .toList();
        List<String> ownBeans = Stream.of(registry.getBeanDefinitionNames())
                .filter(name -> isOwn(registry.getBeanDefinition(name)))
                .toList();
        registry.registerBeanDefinition(
                "awaAotStartup",
                BeanDefinitionBuilder.rootBeanDefinition(AotStartup.class)
                        .addConstructorArgValue(switchedOn)
                        .addConstructorArgValue(ownBeans)
                        .setRole(BeanDefinition.ROLE_INFRASTRUCTURE)
                        .getBeanDefinition());
    }

    /**
     * Returns true if the starter defined this bean. The bean name is not sufficient, because an application can define
     * a bean with the same name as one of the starter's beans.
     */
    private static boolean isOwn(BeanDefinition definition) {
        return String.valueOf(definition.getFactoryBeanName()).startsWith(AotRecorder.class.getPackageName() + ".");
    }
}
