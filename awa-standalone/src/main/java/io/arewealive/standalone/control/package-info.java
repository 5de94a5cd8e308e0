/**
 * Communication between commands and servers: JMX connectors on loopback with generated passwords, and the optional JMX
 * port for remote clients.
 */
@NullMarked
package io.arewealive.standalone.control;

import org.jspecify.annotations.NullMarked;
