/** Builds and publishes the status, with its problems. */
@NullMarked
package io.arewealive.core.consensus.machine.status;

import org.jspecify.annotations.NullMarked;
