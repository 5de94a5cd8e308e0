/** Probes that determine the state of services. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.probe;
