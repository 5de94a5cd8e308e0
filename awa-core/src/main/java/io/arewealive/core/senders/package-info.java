/** Sends messages to web servers and mail servers, for hooks and for the receivers of alerts. */
@NullMarked
package io.arewealive.core.senders;

import org.jspecify.annotations.NullMarked;
