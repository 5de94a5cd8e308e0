/**
 * Members of the clusters of other products, for comparison with AWA. Each runs in a process of its own, configured as by a typical user,
 * and prints a line whenever its membership view changes.
 */
@NullMarked
package io.arewealive.benchmarks.peers;

import org.jspecify.annotations.NullMarked;
