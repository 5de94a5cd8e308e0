/** Stores and reads the records of services, instances, checks and actions, and assembles their status. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.registry;
