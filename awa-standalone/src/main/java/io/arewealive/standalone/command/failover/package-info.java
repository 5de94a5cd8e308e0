/** The commands for packages, leaderships, hooks and jobs. */
@NullMarked
package io.arewealive.standalone.command.failover;

import org.jspecify.annotations.NullMarked;
