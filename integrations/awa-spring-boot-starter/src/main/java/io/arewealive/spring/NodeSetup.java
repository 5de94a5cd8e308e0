package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.config.ConfigException;
import io.arewealive.config.ConfigProblem;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.core.env.ConfigurableEnvironment;

/** Prepares the builder of the node from the properties and the {@code DataSource} of the application. */
final class NodeSetup {

    private static final int MAX_NAME_LENGTH = 64;
    private static final String APPLICATION_NAME = "spring.application.name";
    private static final String DISCOVERY = "awa.discovery";
    private static final String STORE = "awa.store";

    private final ConfigurableEnvironment environment;
    private final ObjectProvider<DataSource> dataSources;
    private final Map<String, AwaProperties.Value> settings;

    NodeSetup(ConfigurableEnvironment environment, ObjectProvider<DataSource> dataSources) {
        this.environment = environment;
        this.dataSources = dataSources;
        this.settings = new AwaProperties(environment).read();
    }

    AwaBuilder builder() {
        AwaBuilder builder = Awa.builder().failFast();
        clusterName().ifPresent(name -> builder.set("awa.cluster", name, APPLICATION_NAME));
        // The default of the core would create tables as soon as it has a DataSource and finds the application's
        // EclipseLink.
        builder.set(STORE, "none", "default of the Spring Boot starter");
        if (is(DISCOVERY, "database")) {
            builder.database(dataSourceFor(DISCOVERY));
        } else if (Stream.of(DISCOVERY, "awa.join", "awa.first").noneMatch(settings::containsKey)) {
            dataSources.ifUnique(builder::database);
        }
        for (String key : List.of(STORE, "awa.witness")) {
            if (is(key, "datasource")) {
                builder.resource(DataSource.class, dataSourceFor(key));
            }
        }
        settings.forEach((key, value) -> builder.set(key, value.text(), value.origin()));
        return builder;
    }

    /** Spring accepts any text as the name of an application. */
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
