/** Failover packages: services that run on one node at a time and move to another when necessary. */
@NullMarked
package io.arewealive.core.packages;

import org.jspecify.annotations.NullMarked;
