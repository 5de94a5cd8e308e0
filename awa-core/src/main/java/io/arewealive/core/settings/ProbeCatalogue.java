package io.arewealive.core.settings;

import io.arewealive.heartbeat.ProbeProvider;
import java.util.List;

/**
 * The built-in probes. The implementation is loaded with {@link java.util.ServiceLoader} to avoid a dependency cycle:
 * the Java package that contains the probes already depends on this package.
 */
public interface ProbeCatalogue {

    /** Returns one provider for each kind of probe. */
    List<ProbeProvider> providers();
}
