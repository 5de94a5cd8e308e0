package io.arewealive.spring;

import io.arewealive.AwaBuilder;

/** A bean that changes the builder of the node after the {@code awa.*} properties have been applied. */
@FunctionalInterface
public interface AwaBuilderCustomizer {

    /** Changes the builder. It must not start it. */
    void customize(AwaBuilder builder);
}
