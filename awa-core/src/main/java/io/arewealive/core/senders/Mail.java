package io.arewealive.core.senders;

import java.time.Instant;
import java.util.Optional;

/**
 * A plain-text email.
 *
 * @param id the message id including its angle brackets, by which mail clients recognize a duplicate
 * @param inReplyTo the id of the earlier email in the same thread
 */
public record Mail(String id, Optional<String> inReplyTo, Instant date, String subject, String text) {}
