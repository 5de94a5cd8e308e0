/** The commands that set a server up: keys, settings and joining. */
@NullMarked
package io.arewealive.standalone.command.setup;

import org.jspecify.annotations.NullMarked;
