/** Converts API values to JMX open data on the server, and back to API values on the client. */
@NullMarked
package io.arewealive.jmx.shape;

import org.jspecify.annotations.NullMarked;
