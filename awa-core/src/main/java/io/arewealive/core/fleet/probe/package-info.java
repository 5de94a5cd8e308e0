/** Probes that determine the state of services, and their scheduling. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.probe;
