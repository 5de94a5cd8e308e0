/** Runs checks on many nodes at once, and the actions that repair what failed. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.check;
