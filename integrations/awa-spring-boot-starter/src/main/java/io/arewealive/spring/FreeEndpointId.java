package io.arewealive.spring;

import java.util.Arrays;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches unless the application has its own Actuator endpoint with the id {@code awa}. Duplicate endpoint ids would
 * make the startup fail.
 */
final class FreeEndpointId implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        var beans = context.getBeanFactory();
        return beans == null
                || Arrays.stream(beans.getBeanDefinitionNames()).noneMatch(name -> {
                    Endpoint endpoint = beans.findAnnotationOnBean(name, Endpoint.class, false);
                    return endpoint != null && endpoint.id().equalsIgnoreCase("awa");
                });
    }
}
