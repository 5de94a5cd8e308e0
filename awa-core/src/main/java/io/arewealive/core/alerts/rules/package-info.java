/** Decides when an alert is raised, cleared and delivered. The classes use no I/O, threads or clocks. */
@NullMarked
package io.arewealive.core.alerts.rules;

import org.jspecify.annotations.NullMarked;
