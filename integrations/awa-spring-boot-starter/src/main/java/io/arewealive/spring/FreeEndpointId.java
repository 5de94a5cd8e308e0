package io.arewealive.spring;

import java.util.Arrays;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches unless the application has its own Actuator endpoint {@code awa}. It would not start with two of them. */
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
