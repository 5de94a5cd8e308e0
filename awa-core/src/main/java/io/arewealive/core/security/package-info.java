/**
 * Creates, rotates and reads the keys of a cluster. Requires only the JDK, so that {@code awa init} can run from this
 * JAR file alone.
 */
@NullMarked
package io.arewealive.core.security;

import org.jspecify.annotations.NullMarked;
