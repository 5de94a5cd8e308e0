/** Implements the configurable alert receivers, and formats the messages that they get. */
@NullMarked
package io.arewealive.core.alerts.receivers;

import org.jspecify.annotations.NullMarked;
