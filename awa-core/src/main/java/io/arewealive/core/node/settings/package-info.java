/** How the cluster-wide settings and the configuration of a node affect each other while it runs. */
@NullMarked
package io.arewealive.core.node.settings;

import org.jspecify.annotations.NullMarked;
