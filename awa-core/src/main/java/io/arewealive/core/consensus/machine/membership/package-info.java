/** Decides which nodes belong to the cluster, and which of them vote. */
@NullMarked
package io.arewealive.core.consensus.machine.membership;

import org.jspecify.annotations.NullMarked;
