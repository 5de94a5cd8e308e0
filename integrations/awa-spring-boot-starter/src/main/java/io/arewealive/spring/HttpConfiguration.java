package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.http.StatusHandler;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Mounts the status page, the health checks and the metrics at {@code awa.http.path}, if that is set. */
@Configuration(proxyBeanMethods = false)
@Conditional(IfEnabled.class)
class HttpConfiguration {

    private static final String PATH = "awa.http.path";
    private static final String ENABLED = "awa.http.enabled";
    private static final String IS_WANTED = "'${" + PATH + ":}' != '' and ${" + ENABLED + ":true}";
    private static final String SERVLET_API = "jakarta.servlet.http.HttpServlet";

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnExpression(IS_WANTED)
    @ConditionalOnClass(name = SERVLET_API)
    static class WithServlets {

        @Bean
        ServletRegistrationBean<StatusServlet> awaStatusServlet(ObjectProvider<Awa> awa, Environment environment) {
            var servlet = new StatusServlet(SingletonSupplier.of(() -> StatusHandler.of(awa.getObject())));
            return new ServletRegistrationBean<>(servlet, environment.getRequiredProperty(PATH) + "/*");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnExpression(IS_WANTED)
    @ConditionalOnMissingClass(SERVLET_API)
    static class WithoutServlets {

        WithoutServlets() {
            LogFactory.getLog(HttpConfiguration.class)
                    .warn(PATH + " has no effect without a servlet container; set awa.http.port instead");
        }
    }
}
