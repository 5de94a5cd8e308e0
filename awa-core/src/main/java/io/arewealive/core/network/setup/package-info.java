/** The options of a channel, and what adapts JGroups to them. */
@NullMarked
package io.arewealive.core.network.setup;

import org.jspecify.annotations.NullMarked;
