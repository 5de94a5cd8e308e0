/** Implements the public API on the parts of a node. */
@NullMarked
package io.arewealive.core.node.api;

import org.jspecify.annotations.NullMarked;
