/** The commands for the node table, the voters, the log and maintenance. */
@NullMarked
package io.arewealive.standalone.command.nodes;

import org.jspecify.annotations.NullMarked;
