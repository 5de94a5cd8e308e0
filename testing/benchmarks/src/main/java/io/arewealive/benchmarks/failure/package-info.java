/** Benchmarks of failure detection and takeover. */
@NullMarked
package io.arewealive.benchmarks.failure;

import org.jspecify.annotations.NullMarked;
