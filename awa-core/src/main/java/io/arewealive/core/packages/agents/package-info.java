/**
 * Calls OCF resource agents, systemd units, fence agents and watchdog devices. These classes know nothing about the
 * cluster.
 */
@NullMarked
package io.arewealive.core.packages.agents;

import org.jspecify.annotations.NullMarked;
