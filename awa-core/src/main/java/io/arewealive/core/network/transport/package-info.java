/** Connections, their handshakes and their limits. */
@NullMarked
package io.arewealive.core.network.transport;

import org.jspecify.annotations.NullMarked;
