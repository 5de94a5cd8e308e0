/** Keeps leases alive, and expires leases and locks on time. */
@NullMarked
package io.arewealive.core.consensus.machine.leases;

import org.jspecify.annotations.NullMarked;
