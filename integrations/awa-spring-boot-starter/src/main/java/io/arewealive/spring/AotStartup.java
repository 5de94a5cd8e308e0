package io.arewealive.spring;

import io.arewealive.Awa;
import java.util.List;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Compares the settings at startup with the settings of the Spring AOT build. The set of beans was determined at build
 * time, so it does not follow changed settings. If the node or the status page is now turned off, this class removes
 * the corresponding beans. Every other difference causes a warning. Never fails the startup.
 */
final class AotStartup implements BeanFactoryPostProcessor {

    private static final Log LOG = LogFactory.getLog("io.arewealive");
    private static final String SERVLET_BEAN = "awaStatusServlet";

    /** The beans that are conditional on {@link IfEnabled}, except for the node bean itself. */
    private static final List<String> BEANS_OF_NODE = List.of(
            "awaTaskLifecycle",
            "awaApplicationHealth",
            "awaChildContexts",
            "awaShutdownWait",
            "awaEndpoint",
            "awaMetrics",
            SERVLET_BEAN);

    private final List<String> switchedOn;
    private final List<String> ownBeans;

    /**
     * Creates the post-processor from the values that {@link AotRecorder} recorded.
     *
     * @param switchedOn the property of each {@link BeanSwitch} that was on at build time
     * @param ownBeans the names of the beans that the starter defined at build time
     */
    AotStartup(List<String> switchedOn, List<String> ownBeans) {
        this.switchedOn = switchedOn;
        this.ownBeans = ownBeans;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory factory) {
        var beans = (DefaultListableBeanFactory) factory; // AOT supports no other type
        ConfigurableEnvironment environment = beans.getBean("environment", ConfigurableEnvironment.class);
        for (BeanSwitch each : BeanSwitch.values()) {
            boolean wasOn = switchedOn.contains(each.property);
            if (!hasChanged(each, wasOn, environment)) {
                continue;
            }
            if (wasOn && each == BeanSwitch.NODE) {
                BEANS_OF_NODE.forEach(name -> remove(name, beans));
                disableNode(beans, environment);
            } else if (wasOn && each == BeanSwitch.STATUS_PAGE) {
                remove(SERVLET_BEAN, beans);
            } else {
                LOG.warn(each.property + " has no effect at startup, because the application was built with Spring AOT"
                        + " while that feature was " + (wasOn ? "on" : "off")
                        + "; rebuild the application with the value that you want");
            }
        }
    }

    private static boolean hasChanged(BeanSwitch each, boolean wasOn, ConfigurableEnvironment environment) {
        try {
            return each.isOn(environment) != wasOn;
        } catch (RuntimeException e) {
            LOG.warn(each.property + " has an invalid value, so the value of the Spring AOT build applies; correct it: "
                    + e.getMessage());
            return false;
        }
    }

    private boolean remove(String name, DefaultListableBeanFactory beans) {
        boolean exists = ownBeans.contains(name) && beans.containsBeanDefinition(name);
        if (exists) {
            beans.removeBeanDefinition(name);
        }
        return exists;
    }

    /**
     * Replaces the node bean with an idle node, which joins no cluster and does no work. The bean cannot simply be
     * removed: the application was built with the node enabled, so some of its beans may require a node. The idle node
     * is created lazily, and is injected only into required dependencies.
     */
    private void disableNode(DefaultListableBeanFactory beans, ConfigurableEnvironment environment) {
        if (!remove(AwaAutoConfiguration.NODE_BEAN, beans)) {
            return;
        }
        var idle = new RootBeanDefinition(Awa.class, () -> {
            LOG.warn("awa.enabled is false, but a bean requires the Awa bean, so it gets a node that joins no cluster"
                    + " and does no work; inject ObjectProvider<Awa> instead");
            return new NodeStarter(environment, beans.getBeanProvider(DataSource.class)).startIdle();
        });
        idle.setLazyInit(true);
        beans.registerBeanDefinition(AwaAutoConfiguration.NODE_BEAN, idle);
        beans.setAutowireCandidateResolver(
                new RequiredOnlyResolver(beans.getAutowireCandidateResolver(), AwaAutoConfiguration.NODE_BEAN));
    }
}
