/** The web server at {@code awa.http.port}. */
@NullMarked
package io.arewealive.http.server;

import org.jspecify.annotations.NullMarked;
