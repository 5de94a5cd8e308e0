/**
 * The definition of AWA-MIB, from which the agent answers requests and the MIB text is generated. The code has no side
 * effects.
 */
@NullMarked
package io.arewealive.snmp.mib;

import org.jspecify.annotations.NullMarked;
