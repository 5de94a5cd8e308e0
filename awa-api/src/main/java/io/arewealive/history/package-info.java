/** Derives availability and placements from the cluster's events. */
@Internal
@NullMarked
package io.arewealive.history;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
