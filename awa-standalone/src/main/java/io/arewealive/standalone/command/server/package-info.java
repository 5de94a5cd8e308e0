/** The command that runs a server. */
@NullMarked
package io.arewealive.standalone.command.server;

import org.jspecify.annotations.NullMarked;
