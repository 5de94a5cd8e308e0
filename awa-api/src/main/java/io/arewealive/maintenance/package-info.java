/**
 * Maintenance mode: temporarily suppresses alerts and automatic repairs for nodes, failover packages, services and
 * machines.
 */
@NullMarked
package io.arewealive.maintenance;

import org.jspecify.annotations.NullMarked;
