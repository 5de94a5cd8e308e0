/** Microbenchmarks of the components of a node. */
@NullMarked
package io.arewealive.benchmarks.micro;

import org.jspecify.annotations.NullMarked;
