/** The commands for diagnosis, backup and recovery. */
@NullMarked
package io.arewealive.standalone.command.recovery;

import org.jspecify.annotations.NullMarked;
