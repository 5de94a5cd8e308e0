/** The options of a channel, and the classes that adapt JGroups to these options. */
@NullMarked
package io.arewealive.core.network.setup;

import org.jspecify.annotations.NullMarked;
