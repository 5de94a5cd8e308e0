/** Clients for tests of the HTTP port, shared with the launcher. */
@NullMarked
package io.arewealive.http.testkit;

import org.jspecify.annotations.NullMarked;
