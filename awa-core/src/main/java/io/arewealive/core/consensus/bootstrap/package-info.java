/**
 * Lets configured nodes without a cluster agree on which of them bootstraps the cluster. Deterministic: no I/O, no
 * clock, no threads.
 */
@NullMarked
package io.arewealive.core.consensus.bootstrap;

import org.jspecify.annotations.NullMarked;
