/** Benchmarks of probes, checks, and the interfaces that show the status. */
@NullMarked
package io.arewealive.samples.benchmarks.monitoring;

import org.jspecify.annotations.NullMarked;
