/** Implements the public API on top of a node's components. */
@NullMarked
package io.arewealive.core.node.api;

import org.jspecify.annotations.NullMarked;
