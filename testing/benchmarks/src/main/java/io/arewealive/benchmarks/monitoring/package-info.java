/** Benchmarks of probes, checks, and the interfaces that show the status. */
@NullMarked
package io.arewealive.benchmarks.monitoring;

import org.jspecify.annotations.NullMarked;
