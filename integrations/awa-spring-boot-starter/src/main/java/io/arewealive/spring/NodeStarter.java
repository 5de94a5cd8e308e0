package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.StartException;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import io.arewealive.spi.ApplicationStart;
import io.arewealive.spi.RemedyStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.ConfigurableEnvironment;

/** Starts the node from the properties and the {@code DataSource} of the application. */
final class NodeStarter {

    private static final Log LOG = LogFactory.getLog("io.arewealive");
    private static final int MAX_NAME_LENGTH = 64;
    private static final String APPLICATION_NAME = "spring.application.name";
    private static final String DISCOVERY = "awa.discovery";
    private static final String STORE = "awa.store";
    private static final String TIE_BREAKER = "awa.tie-breaker";
    private static final String STARTER_DEFAULT = "default of the Spring Boot starter";

    private final ConfigurableEnvironment environment;
    private final ObjectProvider<DataSource> dataSources;
    private final Map<String, AwaProperties.Value> settings;

    NodeStarter(ConfigurableEnvironment environment, ObjectProvider<DataSource> dataSources) {
        this.environment = environment;
        this.dataSources = dataSources;
        var properties = new AwaProperties(environment);
        this.settings = properties.read();
        settings.remove(IfEnabled.PROPERTY);
        properties.misspelledVariables().forEach(NodeStarter::warnOfMisspelling);
    }

    private static void warnOfMisspelling(String variable, String meant) {
        LOG.warn("the environment variable " + variable + " is not a setting, so AWA ignores it; if you meant " + meant
                + ", rename it");
    }

    /**
     * Sets the default release. It is not used together with a settings file, because it would override the release in
     * that file.
     */
    void defaultRelease(AwaProperties.Value release) {
        if (!settings.containsKey("awa.config")) {
            settings.putIfAbsent("awa.node.release", release);
        }
    }

    Awa start(Launch launch, List<AwaBuilderCustomizer> customizers, ApplicationStart application) {
        if (launch == Launch.TRAINING) {
            return startIdle();
        }
        // In a TEST_CONTEXT, a node does not use the DataSource by default. A customizer may rely on the database,
        // however. If there are customizers, use the defaults of TEST_CODE, which include the DataSource.
        AwaBuilder builder =
                builder(launch == Launch.TEST_CONTEXT && !customizers.isEmpty() ? Launch.TEST_CODE : launch);
        if (launch == Launch.APPLICATION) {
            builder.resource(ApplicationStart.class, application);
        }
        customizers.forEach(customizer -> customizer.customize(builder));
        Optional<String> ambiguity =
                launch == Launch.APPLICATION && hasNoStartMode() ? ambiguousDataSources() : Optional.empty();
        if (ambiguity.isPresent()) {
            return startDespite(ambiguity.get(), builder, customizers.isEmpty() && !settings.containsKey("awa.config"));
        }
        try {
            return builder.start();
        } catch (StartException e) {
            if (launch == Launch.APPLICATION || e.reason() != StartException.Reason.NO_START_GIVEN) {
                throw e;
            }
            LOG.info("AWA was started by a test, so this context forms its own cluster");
            return builder.first().start();
        }
    }

    /** Starts a node that ignores the settings, joins no cluster and does no work. */
    Awa startIdle() {
        settings.clear();
        return builder(Launch.TRAINING).start();
    }

    /**
     * Starts the node without a database, because the application has several {@code DataSource} beans and none is
     * primary. If that causes an error or a warning, the message names these beans as the cause.
     *
     * @param knowsAllSettings false if a customizer or a configuration file may have set how the node finds its cluster
     */
    private static Awa startDespite(String ambiguity, AwaBuilder builder, boolean knowsAllSettings) {
        try {
            Awa awa = builder.start();
            if (knowsAllSettings) {
                LOG.warn("AWA is using the cluster stored in its data directory, without a database: " + ambiguity);
            }
            return awa;
        } catch (StartException e) {
            throw e.reason() == StartException.Reason.NO_START_GIVEN ? new StartException(e.reason(), ambiguity) : e;
        } catch (ConfigException e) {
            if (!knowsAllSettings) {
                throw e;
            }
            List<ConfigProblem> problems = new ArrayList<>(e.problems());
            problems.add(0, new ConfigProblem(DISCOVERY, STARTER_DEFAULT, ambiguity));
            throw new ConfigException(problems);
        }
    }

    /**
     * Returns an error message with a remedy if the application has several {@code DataSource} beans and none of them
     * is primary.
     */
    private Optional<String> ambiguousDataSources() {
        try {
            var unused = dataSources.getIfAvailable();
            return Optional.empty();
        } catch (NoUniqueBeanDefinitionException e) {
            return Optional.of("the application has several DataSource beans " + e.getBeanNamesFound()
                    + ", so AWA cannot tell which one to use for discovery; mark the one that all"
                    + " instances share as @Primary, or pass it to builder.database(dataSource) in an"
                    + " AwaBuilderCustomizer bean");
        }
    }

    private AwaBuilder builder(Launch launch) {
        AwaBuilder builder = Awa.builder().resource(RemedyStyle.class, RemedyStyle.SPRING_PROPERTIES);
        clusterName().ifPresent(name -> builder.set("awa.cluster", name, APPLICATION_NAME));
        // Disable the SQL store by default. The default of awa-core would create tables as soon as the node has a
        // DataSource and finds the application's EclipseLink.
        builder.set(STORE, "none", STARTER_DEFAULT);
        if (launch != Launch.APPLICATION) {
            leaveNoTraces(builder);
        }
        if (launch == Launch.TRAINING) {
            // Return without the settings for bootstrapping or joining a cluster. The node then loads its classes, as a
            // training run requires, but does no work.
            return builder;
        }
        chooseCluster(builder.failFast(), launch);
        for (String key : List.of(STORE, TIE_BREAKER)) {
            if (is(key, "datasource")) {
                builder.resource(DataSource.class, dataSourceFor(key));
            }
        }
        settings.forEach((key, value) -> builder.set(key, value.text(), value.origin()));
        return builder;
    }

    /**
     * Sets defaults for tests and for class data sharing (CDS) training runs, so that any number of nodes can start in
     * the same JVM and working directory.
     */
    private void leaveNoTraces(AwaBuilder builder) {
        String origin = "default of the Spring Boot starter in tests";
        if (!settings.containsKey("awa.data") && !is(STORE, "file")) {
            builder.set("awa.data", "memory", origin);
            builder.set("awa.node.name", "test-" + UUID.randomUUID().toString().substring(0, 8), origin);
        }
        if (!settings.containsKey("awa.join")) {
            builder.set("awa.node.port", "0", origin);
        }
        builder.set("awa.jmx.enabled", "false", origin);
    }

    private boolean hasNoStartMode() {
        boolean isFirst = settings.containsKey("awa.first")
                && Stream.of("false", "no", "off", "0").noneMatch(word -> is("awa.first", word));
        return !isFirst && Stream.of(DISCOVERY, "awa.join").noneMatch(settings::containsKey);
    }

    private void chooseCluster(AwaBuilder builder, Launch launch) {
        boolean isOpen = hasNoStartMode();
        if (is(DISCOVERY, "database")
                || (isOpen && launch != Launch.TEST_CONTEXT && dataSources.getIfUnique() != null)) {
            builder.database(dataSourceFor(DISCOVERY));
            if (clusterName().isEmpty() && !settings.containsKey("awa.cluster")) {
                LOG.warn(APPLICATION_NAME
                        + " is not set, so all services without a name that use this database share one"
                        + " cluster, including its jobs and locks; set that property or awa.cluster");
            } else if (!settings.containsKey("awa.cluster")
                    && environment
                            .getProperty(APPLICATION_NAME, "")
                            .codePoints()
                            .anyMatch(each -> each > Byte.MAX_VALUE)) {
                LOG.warn("the cluster is named " + clusterName().orElseThrow() + ", because non-ASCII characters in "
                        + APPLICATION_NAME + " are dropped; services whose names differ only in those characters"
                        + " share their jobs and locks,"
                        + " unless you set awa.cluster");
            }
        } else if (isOpen && launch != Launch.APPLICATION) {
            settings.keySet()
                    .removeIf(key -> Stream.of(DISCOVERY, TIE_BREAKER, "awa.bind", "awa.node.host")
                            .anyMatch(key::startsWith));
        }
    }

    /** Derives a valid cluster name from {@code spring.application.name}, which may contain any text. */
    private Optional<String> clusterName() {
        return Optional.ofNullable(environment.getProperty(APPLICATION_NAME))
                .map(name -> name.replaceAll("[^A-Za-z0-9._-]+", "-").replaceFirst("^[.-]+", ""))
                .map(name -> name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)))
                .filter(name -> !name.isEmpty());
    }

    private boolean is(String key, String text) {
        AwaProperties.Value value = settings.get(key);
        return value != null && value.text().strip().equalsIgnoreCase(text);
    }

    private DataSource dataSourceFor(String key) {
        DataSource dataSource = dataSources.getIfUnique();
        if (dataSource == null) {
            AwaProperties.Value value = Objects.requireNonNull(settings.get(key));
            throw new ConfigException(List.of(new ConfigProblem(
                    key,
                    value.origin(),
                    "\"" + value.text()
                            + "\" requires a DataSource bean; define one, or mark one of several as @Primary")));
        }
        return dataSource;
    }
}
