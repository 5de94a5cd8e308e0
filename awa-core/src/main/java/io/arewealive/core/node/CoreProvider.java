package io.arewealive.core.node;

import io.arewealive.Awa;
import io.arewealive.AwaProvider;
import io.arewealive.core.settings.ConfigLoader;
import io.arewealive.core.settings.sources.Sources;

/** Starts the instances that are created with the builder of the public API. */
public final class CoreProvider implements AwaProvider {

    /** Called by {@link java.util.ServiceLoader}. */
    public CoreProvider() {}

    @Override
    public Awa start(Plan plan) {
        return new NodeAssembly(plan, ConfigLoader.load(plan, Sources.ofProcess())).start();
    }
}
