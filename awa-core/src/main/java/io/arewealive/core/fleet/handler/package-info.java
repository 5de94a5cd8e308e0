/** Delivers changes of services and instances to programs and handlers, on one node of the cluster at a time. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.handler;
