/** Health checks, with which an application reports whether its instance works. */
@NullMarked
package io.arewealive.health;

import org.jspecify.annotations.NullMarked;
