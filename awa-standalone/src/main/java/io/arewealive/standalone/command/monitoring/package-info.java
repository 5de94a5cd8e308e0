/** The commands for services, machines, actions and checks. */
@NullMarked
package io.arewealive.standalone.command.monitoring;

import org.jspecify.annotations.NullMarked;
