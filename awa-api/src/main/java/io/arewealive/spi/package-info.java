/** Extension points for frameworks and for management interfaces, such as JMX, SNMP and HTTP. Applications do not need them. */
@NullMarked
package io.arewealive.spi;

import org.jspecify.annotations.NullMarked;
