/**
 * The interface of the node's state machine: inputs, effects and messages. Deterministic: no I/O, no clock, no threads.
 */
@NullMarked
package io.arewealive.core.consensus.step;

import org.jspecify.annotations.NullMarked;
