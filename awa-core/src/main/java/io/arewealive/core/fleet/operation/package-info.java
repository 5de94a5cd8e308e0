/** What operators can do with services, instances, actions and scheduled checks. Independent of how a request arrives. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.operation;
