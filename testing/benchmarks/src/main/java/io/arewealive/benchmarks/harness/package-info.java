/** What all benchmarks use: their context, child processes, ports, network namespaces and waiting. */
@NullMarked
package io.arewealive.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
