/** The HTTP endpoints of a node, for any web server; see {@link io.arewealive.http.StatusHandler}. */
@NullMarked
package io.arewealive.http;

import org.jspecify.annotations.NullMarked;
