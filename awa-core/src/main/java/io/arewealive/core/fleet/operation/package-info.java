/**
 * Implements the operator requests for services, instances, actions and scheduled checks, independently of how a
 * request arrives.
 */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.operation;
