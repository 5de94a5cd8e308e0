/** The extension point for management interfaces, such as JMX, SNMP and HTTP. */
@NullMarked
package io.arewealive.spi;

import org.jspecify.annotations.NullMarked;
