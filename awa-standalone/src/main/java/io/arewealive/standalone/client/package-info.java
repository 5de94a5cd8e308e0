/** How a command finds its server and talks to it. */
@NullMarked
package io.arewealive.standalone.client;

import org.jspecify.annotations.NullMarked;
