/**
 * Computes availability, outages and placement history (which node ran a package or leadership) from the cluster's
 * events.
 */
@Internal
@NullMarked
package io.arewealive.internal.history;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
