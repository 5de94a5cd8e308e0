/** What an operator does with the data of a stopped node: restore a backup, and continue without the quorum. */
@NullMarked
package io.arewealive.core.node.recovery;

import org.jspecify.annotations.NullMarked;
