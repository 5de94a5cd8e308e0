/**
 * The versioned node table: rows, numbered changes, their hash chain, and the rules for edits. Deterministic: no I/O,
 * no clock, no threads.
 */
@NullMarked
package io.arewealive.core.consensus.nodetable;

import org.jspecify.annotations.NullMarked;
