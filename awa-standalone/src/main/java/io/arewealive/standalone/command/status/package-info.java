/** The commands that show the cluster and its history, also for monitoring systems. */
@NullMarked
package io.arewealive.standalone.command.status;

import org.jspecify.annotations.NullMarked;
