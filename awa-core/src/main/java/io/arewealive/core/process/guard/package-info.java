/** Notifies other nodes through a separate shell process when this process exits. */
@NullMarked
package io.arewealive.core.process.guard;

import org.jspecify.annotations.NullMarked;
