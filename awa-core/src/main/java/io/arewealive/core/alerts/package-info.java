/** Turns the problems of the status into alerts, stores these in the cluster, and delivers them to receivers. */
@NullMarked
package io.arewealive.core.alerts;

import org.jspecify.annotations.NullMarked;
