/**
 * Runs external programs that the configuration of this node permits, with a time limit that includes all processes
 * they start.
 */
@NullMarked
package io.arewealive.core.process;

import org.jspecify.annotations.NullMarked;
