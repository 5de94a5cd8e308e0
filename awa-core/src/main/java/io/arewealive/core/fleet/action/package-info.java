/** Models the actions on services and instances: what they wait for, and which node runs them. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.action;
