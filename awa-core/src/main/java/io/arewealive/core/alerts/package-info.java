/** Turns the problems in the status into alerts, stores the alerts in the cluster, and delivers them to receivers. */
@NullMarked
package io.arewealive.core.alerts;

import org.jspecify.annotations.NullMarked;
