/** The commands that show the cluster and its history, and that generate files for monitoring systems. */
@NullMarked
package io.arewealive.standalone.command.status;

import org.jspecify.annotations.NullMarked;
