/**
 * The deterministic state machine of a node: no I/O, no clock, no threads. This package contains the result of a
 * command, which its subpackages share, and the rules for retrying a command.
 */
@NullMarked
package io.arewealive.core.consensus;

import org.jspecify.annotations.NullMarked;
