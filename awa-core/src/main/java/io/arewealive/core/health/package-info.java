/** Calls the health checks of the application, publishes the description of this node, and notifies peer listeners. */
@NullMarked
package io.arewealive.core.health;

import org.jspecify.annotations.NullMarked;
