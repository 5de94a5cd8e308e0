/** Decides when an alert is raised, cleared and delivered. No I/O, thread or clock. */
@NullMarked
package io.arewealive.core.alerts.rules;

import org.jspecify.annotations.NullMarked;
