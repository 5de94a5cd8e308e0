/** The rules for one service, machine or check: confirmation, repair, and what is stored. They have no side effects. */
@org.jspecify.annotations.NullMarked
package io.arewealive.core.fleet.rules;
