/**
 * Offline operations on the data of a stopped node: restoring a backup, and recovering from a permanently lost quorum.
 */
@NullMarked
package io.arewealive.core.node.recovery;

import org.jspecify.annotations.NullMarked;
