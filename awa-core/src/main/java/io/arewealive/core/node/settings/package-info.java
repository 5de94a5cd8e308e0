/** Reconciles the cluster-wide settings with a node's own configuration while the node runs. */
@NullMarked
package io.arewealive.core.node.settings;

import org.jspecify.annotations.NullMarked;
