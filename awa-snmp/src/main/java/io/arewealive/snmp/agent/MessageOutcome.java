package io.arewealive.snmp.agent;

import java.util.Optional;
import org.snmp4j.smi.OID;

/**
 * The outcome of sending a message.
 *
 * @param taken true if the peer confirmed the message, or if the message was sent and needs no confirmation
 * @param isAnswered true if the peer responded at all
 * @param report the error report that the peer returned instead of a confirmation, for example
 *     {@code usmStatsUnknownUserNames}; it may be forged
 */
public record MessageOutcome(boolean taken, boolean isAnswered, Optional<OID> report) {}
