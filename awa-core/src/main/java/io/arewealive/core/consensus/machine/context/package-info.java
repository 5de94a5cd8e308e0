/** The state that all parts of the machine share, and its configuration. */
@NullMarked
package io.arewealive.core.consensus.machine.context;

import org.jspecify.annotations.NullMarked;
