/**
 * Performs the actions of packages on this host: control files, resources, addresses, the stop supervisor, fencing and
 * the watchdog.
 */
@NullMarked
package io.arewealive.core.packages.host;

import org.jspecify.annotations.NullMarked;
