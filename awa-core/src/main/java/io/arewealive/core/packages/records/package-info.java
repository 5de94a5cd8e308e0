/**
 * The records that the cluster stores about packages: definitions, desired states, reports and presences. Uses no I/O,
 * thread or clock.
 */
@NullMarked
package io.arewealive.core.packages.records;

import org.jspecify.annotations.NullMarked;
