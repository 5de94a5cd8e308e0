package com.example;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.micronaut.context.annotation.Factory;
import io.micronaut.context.annotation.Replaces;
import io.micronaut.context.annotation.Requires;
import io.micronaut.context.annotation.Value;
import jakarta.inject.Singleton;
import javax.sql.DataSource;

/** Replaces the node of the recipe by a node that gets the injected DataSource as it is. */
@Factory
@Requires(property = "test.wrapped")
class Mistakes {
    @Singleton
    @Replaces(bean = Awa.class, factory = ClusterSetup.class)
    Awa awa(DataSource dataSource, @Value("${test.wrapped}") String use) {
        AwaBuilder builder = Awa.builder().cluster("orders").port(0);
        return (use.equals("store") ? builder.first().store(dataSource) : builder.database(dataSource)).start();
    }
}
