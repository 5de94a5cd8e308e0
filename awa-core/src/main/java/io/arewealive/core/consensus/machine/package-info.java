/**
 * The complete state machine of a node, which combines the replicated log, failure detection and replicated state.
 * Performs no I/O.
 */
@NullMarked
package io.arewealive.core.consensus.machine;

import org.jspecify.annotations.NullMarked;
