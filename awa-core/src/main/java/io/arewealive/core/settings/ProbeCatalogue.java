package io.arewealive.core.settings;

import io.arewealive.heartbeat.ProbeProvider;
import java.util.List;

/** The probes that are part of AWA. Found by {@link java.util.ServiceLoader}, because their package depends on this one. */
public interface ProbeCatalogue {

    /** Returns one provider for each kind of probe. */
    List<ProbeProvider> providers();
}
