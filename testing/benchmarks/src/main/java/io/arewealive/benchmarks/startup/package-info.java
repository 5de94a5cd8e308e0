/** Benchmarks of starting and joining. */
@NullMarked
package io.arewealive.benchmarks.startup;

import org.jspecify.annotations.NullMarked;
