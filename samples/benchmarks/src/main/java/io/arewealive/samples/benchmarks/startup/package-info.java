/** Benchmarks of starting and joining. */
@NullMarked
package io.arewealive.samples.benchmarks.startup;

import org.jspecify.annotations.NullMarked;
