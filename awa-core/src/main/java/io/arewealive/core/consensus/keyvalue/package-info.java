/**
 * The replicated key-value store: applies writes, reports results and changes, writes and restores snapshots.
 * Deterministic: no I/O, no clock, no threads.
 */
@NullMarked
package io.arewealive.core.consensus.keyvalue;

import org.jspecify.annotations.NullMarked;
