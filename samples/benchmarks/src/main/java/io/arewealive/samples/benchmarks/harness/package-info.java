/** What all benchmarks use: their context, child processes, ports, network namespaces and waiting. */
@NullMarked
package io.arewealive.samples.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
