/** Executes monitoring commands in the format of ScrambleDB. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.command;
