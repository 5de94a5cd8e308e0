/** Benchmarks of jobs, locks and leader tasks. */
@NullMarked
package io.arewealive.benchmarks.coordination;

import org.jspecify.annotations.NullMarked;
