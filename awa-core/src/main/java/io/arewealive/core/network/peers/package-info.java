/** The addresses of other nodes, their discovery, and the view. */
@NullMarked
package io.arewealive.core.network.peers;

import org.jspecify.annotations.NullMarked;
