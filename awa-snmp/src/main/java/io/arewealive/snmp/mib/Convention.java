package io.arewealive.snmp.mib;

import java.util.List;

/**
 * A textual convention that AWA-MIB defines itself.
 *
 * <p>Most of these conventions could be imported from standard MIB modules, but those modules are often not installed:
 * Debian ships them in a non-free package. If an imported module is missing, every Net-SNMP command prints a warning.
 * The basic SMIv2 modules, which every MIB module imports, do not cause this problem, because Net-SNMP needs no files
 * for them.
 *
 * @param name the name of the convention
 * @param hint the {@code DISPLAY-HINT} in SMIv2 syntax; empty if none is needed
 * @param description the description, a sentence
 * @param syntax the underlying type
 */
record Convention(String name, String hint, String description, String syntax) {

    static final List<Convention> ALL = List.of(
            new Convention("AwaText", "255t", "Text in UTF-8.", "OCTET STRING (SIZE (0..255))"),
            new Convention("AwaTruth", "", "A boolean value.", "INTEGER { true(1), false(2) }"),
            new Convention(
                    "AwaTime",
                    "2d-1d-1d,1d:1d:1d.1d,1a1d:1d",
                    "A time in UTC with a resolution of 0.1 seconds, in the format of DateAndTime in SNMPv2-TC.",
                    "OCTET STRING (SIZE (11))"),
            new Convention("AwaPort", "d", "A TCP or UDP port.", "Unsigned32 (0..65535)"));
}
