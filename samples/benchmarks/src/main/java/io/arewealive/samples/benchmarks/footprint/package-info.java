/** Benchmarks of idle and of large clusters. */
@NullMarked
package io.arewealive.samples.benchmarks.footprint;

import org.jspecify.annotations.NullMarked;
