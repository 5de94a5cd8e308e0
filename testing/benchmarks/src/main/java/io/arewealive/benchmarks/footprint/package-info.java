/** Benchmarks of idle and of large clusters. */
@NullMarked
package io.arewealive.benchmarks.footprint;

import org.jspecify.annotations.NullMarked;
