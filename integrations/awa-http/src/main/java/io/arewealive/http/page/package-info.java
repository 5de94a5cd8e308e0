/** Renders the status page. */
@NullMarked
package io.arewealive.http.page;

import org.jspecify.annotations.NullMarked;
