/**
 * The replicated state and the commands that change it, the same on every node. Deterministic: no I/O, no clock, no
 * threads.
 */
@NullMarked
package io.arewealive.core.consensus.state;

import org.jspecify.annotations.NullMarked;
