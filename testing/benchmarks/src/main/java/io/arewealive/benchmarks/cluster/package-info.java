/** Starts and observes clusters of AWA and of its peers. */
@NullMarked
package io.arewealive.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
