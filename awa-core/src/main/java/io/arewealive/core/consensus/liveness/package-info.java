/**
 * Failure detection: decides from silence and closed connections which nodes are suspect or offline. Performs no I/O.
 */
@NullMarked
package io.arewealive.core.consensus.liveness;

import org.jspecify.annotations.NullMarked;
