package io.arewealive.spi;

import java.util.concurrent.CompletionStage;

/**
 * A {@linkplain io.arewealive.AwaBuilder#resource resource} that a framework provides to reduce application startup
 * time. Extensions that {@linkplain NodeExtension#canOpenLate can open late} are then opened in the background.
 *
 * @param completion completes when the application has started; the thread that completes it waits until those
 *     extensions are open
 */
public record ApplicationStart(CompletionStage<?> completion) {}
