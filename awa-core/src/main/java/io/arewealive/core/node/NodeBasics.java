package io.arewealive.core.node;

import io.arewealive.AwaProvider;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.remedy.Wording;
import io.arewealive.core.settings.AwaConfig;
import java.time.InstantSource;

/**
 * The part of the {@link NodeEnvironment} that exists before a deferred node starts.
 *
 * @param closeSequence closes the components in the reverse order of their creation
 */
record NodeBasics(
        AwaProvider.Plan plan,
        AwaConfig config,
        Wording wording,
        Threads threads,
        InstantSource wallClock,
        CloseSequence closeSequence) {}
