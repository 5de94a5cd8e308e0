package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.spi.ApplicationStart;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.info.BuildProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Auto-configuration for AWA. Starts a node from the {@code awa.*} properties, unless the application defines its own
 * {@link Awa} bean, and enables {@link ClusterScheduled}, {@link WhileLeader} and {@link LeaderOnly}.
 *
 * <p>With {@code awa.enabled=false}, no node starts and annotated methods do not run.
 */
@AutoConfiguration
@Import({ActuatorConfiguration.class, HttpConfiguration.class, AotRecorder.class})
public final class AwaAutoConfiguration {

    static final String NODE_BEAN = "awa";

    private final CompletableFuture<Boolean> started = new CompletableFuture<>();

    private final ShutdownWait shutdown = new ShutdownWait();

    private final ChildContexts children = new ChildContexts();

    AwaAutoConfiguration() {}

    @Bean(NODE_BEAN)
    @Conditional(IfEnabled.class)
    @ConditionalOnMissingBean
    @DependsOnDatabaseInitialization
    Awa awa(
            ConfigurableApplicationContext context,
            ConfigurableEnvironment environment,
            ConfigurableListableBeanFactory beans,
            ObjectProvider<DataSource> dataSources,
            ObjectProvider<AwaBuilderCustomizer> customizers) {
        // Make the node depend on every DataSource, so that Spring closes the node first. Tasks may use a DataSource
        // that the node itself does not use.
        for (String dataSource : beans.getBeanNamesForType(DataSource.class, false, false)) {
            beans.registerDependentBean(dataSource, NODE_BEAN);
        }
        var starter = new NodeStarter(environment, dataSources);
        ApplicationRelease.find(beans.getBeanProvider(BuildProperties.class), environment)
                .ifPresent(starter::defaultRelease);
        Awa node = starter.start(Launch.current(), customizers.orderedStream().toList(), new ApplicationStart(started));
        // Stop the programmatically registered jobs and leader tasks only when the context is closed. If the context is
        // merely stopped, keep them, because nothing would register them again after a restart.
        context.addApplicationListener(event -> {
            if (event instanceof ContextClosedEvent && event.getSource().equals(context)) {
                shutdown.finish(
                        node.failover(), ActiveTasks.stopTimeout(environment), ActiveTasks.phaseTimeout(environment));
            }
        });
        return node;
    }

    @Bean
    @Conditional(IfEnabled.class)
    TaskLifecycle awaTaskLifecycle(
            Awa awa, ConfigurableListableBeanFactory beans, ConfigurableEnvironment environment) {
        return new TaskLifecycle(awa, beans, environment, () -> started.complete(true), shutdown, children);
    }

    @Bean
    @Conditional(IfEnabled.class)
    ApplicationHealth awaApplicationHealth(Awa awa, ConfigurableApplicationContext context) {
        var health = new ApplicationHealth(awa, context, Launch.current());
        context.addApplicationListener(health.listener());
        return health;
    }

    @Bean
    @Conditional(IfEnabled.class)
    ChildContexts awaChildContexts() {
        return children;
    }

    @Bean
    @Conditional(IfEnabled.class)
    ShutdownWait awaShutdownWait() {
        return shutdown;
    }

    @Bean
    @Conditional(IfEnabled.class)
    static ClassPreloader awaClassPreloader() {
        return new ClassPreloader();
    }

    @Bean
    @Conditional(IfEnabled.class)
    static ReadinessPostProcessor awaReadinessPostProcessor(
            ObjectProvider<Awa> awa, ObjectProvider<ApplicationAvailability> availability) {
        return new ReadinessPostProcessor(awa, availability);
    }

    @Bean
    static LeaderOnlyPostProcessor awaLeaderOnlyPostProcessor(ObjectProvider<TaskLifecycle> lifecycle) {
        return new LeaderOnlyPostProcessor(lifecycle);
    }

    @Bean
    static TaskProxyPostProcessor awaTaskProxyPostProcessor() {
        return new TaskProxyPostProcessor();
    }
}
