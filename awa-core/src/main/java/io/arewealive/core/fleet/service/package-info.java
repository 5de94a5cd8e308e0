/**
 * Models monitored services: which node monitors a service, how probe results become states, and which events are
 * published.
 */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.service;
