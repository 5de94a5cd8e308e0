/**
 * Reads settings from files, the environment, the application's Commons Configuration and the previous start, and
 * merges them.
 */
@NullMarked
package io.arewealive.core.settings.sources;

import org.jspecify.annotations.NullMarked;
