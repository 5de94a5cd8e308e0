/** Benchmarks of reading and writing replicated data. */
@NullMarked
package io.arewealive.benchmarks.store;

import org.jspecify.annotations.NullMarked;
