/**
 * Human-readable output: tables with aligned columns, with or without colors, complete or truncated to the screen size.
 */
@Internal
@NullMarked
package io.arewealive.internal.text;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
