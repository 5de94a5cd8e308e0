package io.arewealive.spi;

import java.util.concurrent.CompletionStage;

/**
 * A {@linkplain io.arewealive.AwaBuilder#resource resource} with which a framework shortens the start of its application. Extensions that
 * {@linkplain NodeExtension#canOpenLate can wait} are then opened in the background.
 *
 * @param completion completes when the application has started
 */
public record ApplicationStart(CompletionStage<?> completion) {}
