/** Runs the actions on services and instances that are assigned to this node. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.execution;
