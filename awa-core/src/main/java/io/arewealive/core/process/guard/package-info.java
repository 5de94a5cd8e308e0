/** Separate shell processes that stop work and notify other nodes when this process exits. */
@NullMarked
package io.arewealive.core.process.guard;

import org.jspecify.annotations.NullMarked;
