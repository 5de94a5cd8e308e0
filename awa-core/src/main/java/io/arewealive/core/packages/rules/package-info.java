/** Decides when a package is probed, fenced, started and stopped. Uses no I/O, thread or clock. */
@NullMarked
package io.arewealive.core.packages.rules;

import org.jspecify.annotations.NullMarked;
