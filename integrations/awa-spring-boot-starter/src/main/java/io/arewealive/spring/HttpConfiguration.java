package io.arewealive.spring;

import io.arewealive.Awa;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Mounts the status page, the health checks and the metrics at {@code awa.http.path}, if that is set. */
@Configuration(proxyBeanMethods = false)
@Conditional({IfEnabled.class, HttpConfiguration.IfPathIsSet.class})
class HttpConfiguration {

    static final String PATH = "awa.http.path";
    private static final String ENABLED = "awa.http.enabled";
    private static final String SERVLET_API = "jakarta.servlet.http.HttpServlet";

    static boolean isPathSet(Environment environment) {
        return !environment.getProperty(PATH, "").isEmpty() && environment.getProperty(ENABLED, Boolean.class, true);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = SERVLET_API)
    static class WithServlets {

        @Bean
        ServletRegistrationBean<StatusServlet> awaStatusServlet(ObjectProvider<Awa> awa, Environment environment) {
            var servlet = new StatusServlet(awa::getObject, new WebAccess(environment).isServerLocal());
            return new ServletRegistrationBean<>(servlet, environment.getRequiredProperty(PATH) + "/*");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnMissingClass(SERVLET_API)
    static class WithoutServlets {

        WithoutServlets() {
            LogFactory.getLog(HttpConfiguration.class)
                    .warn(PATH + " has no effect without a servlet container; set awa.http.port instead");
        }
    }

    static final class IfPathIsSet implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return isPathSet(context.getEnvironment());
        }
    }
}
