/** Failure detection in a large cluster, where each node monitors only its neighbors. */
@NullMarked
package io.arewealive.core.consensus.machine.ring;

import org.jspecify.annotations.NullMarked;
