/** TLS for management interfaces, and the former names of {@link io.arewealive.spi}. */
@NullMarked
package io.arewealive.face;

import org.jspecify.annotations.NullMarked;
