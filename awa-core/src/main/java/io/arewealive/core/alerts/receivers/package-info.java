/** The configured receivers of alerts, and the texts that they get. */
@NullMarked
package io.arewealive.core.alerts.receivers;

import org.jspecify.annotations.NullMarked;
