/** Finds or forms a cluster for this node. */
@NullMarked
package io.arewealive.core.consensus.machine.formation;

import org.jspecify.annotations.NullMarked;
