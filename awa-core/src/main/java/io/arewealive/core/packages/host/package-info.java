/** What acts on this host for packages: control files, resources, addresses, the stop supervisor, fences and the watchdog. */
@NullMarked
package io.arewealive.core.packages.host;

import org.jspecify.annotations.NullMarked;
