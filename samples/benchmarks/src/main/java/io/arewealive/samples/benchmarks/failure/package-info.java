/** Benchmarks of failure detection and takeover. */
@NullMarked
package io.arewealive.samples.benchmarks.failure;

import org.jspecify.annotations.NullMarked;
