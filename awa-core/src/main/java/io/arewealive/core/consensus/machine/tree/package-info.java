/** The tiers along which the observers of a large cluster pull the log and report to the leader. */
@NullMarked
package io.arewealive.core.consensus.machine.tree;

import org.jspecify.annotations.NullMarked;
