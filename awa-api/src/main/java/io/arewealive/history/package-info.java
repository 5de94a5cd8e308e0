/** Derives availability and placements from the cluster's events. */
@NullMarked
package io.arewealive.history;

import org.jspecify.annotations.NullMarked;
