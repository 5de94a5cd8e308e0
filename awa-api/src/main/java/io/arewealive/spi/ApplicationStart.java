package io.arewealive.spi;

import java.util.concurrent.CompletionStage;

/**
 * A {@linkplain io.arewealive.AwaBuilder#resource resource} that a framework provides to reduce application startup
 * time. A node with a discovery database checks its settings, keys, database, data directory and port at once, and starts
 * when the application has started, or earlier when it is needed. Any node that starts earlier opens the extensions that
 * {@linkplain NodeExtension#canOpenLate can open late} in the background.
 *
 * @param completion completes when the application has started; the thread that completes it waits until the extensions
 *     of a running node are open
 */
public record ApplicationStart(CompletionStage<?> completion) {}
