/** The extension point for management interfaces (JMX, SNMP, HTTP). */
@NullMarked
package io.arewealive.face;

import org.jspecify.annotations.NullMarked;
