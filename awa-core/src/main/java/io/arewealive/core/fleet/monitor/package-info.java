/** Runs the probes of the targets that this node monitors, and executes the decisions of their controllers. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.monitor;
