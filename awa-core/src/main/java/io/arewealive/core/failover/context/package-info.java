/** What the controllers of a node share. */
@NullMarked
package io.arewealive.core.failover.context;

import org.jspecify.annotations.NullMarked;
