/** Assembles one node from its parts, starts it and closes it. */
@NullMarked
package io.arewealive.core.node;

import org.jspecify.annotations.NullMarked;
