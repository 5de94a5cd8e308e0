/** The interfaces of OCF resource agents, systemd units, fence agents and watchdog devices. Nothing here knows the cluster. */
@NullMarked
package io.arewealive.core.packages.agents;

import org.jspecify.annotations.NullMarked;
