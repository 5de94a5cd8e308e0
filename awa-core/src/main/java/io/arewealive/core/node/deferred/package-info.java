/** Starts a node after its application, so that the two do not compete for CPU time. */
@NullMarked
package io.arewealive.core.node.deferred;

import org.jspecify.annotations.NullMarked;
