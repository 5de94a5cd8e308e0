/** The work that AWA and its peers do in child processes. The module of the peers also compiles this package. */
@NullMarked
package io.arewealive.benchmarks.workload;

import org.jspecify.annotations.NullMarked;
