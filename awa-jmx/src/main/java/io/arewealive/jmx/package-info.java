/**
 * Exposes a cluster as MBeans, and gives access to a cluster in another JVM through them.
 *
 * <p>All values have types of the JDK. Unknown values are never null: they are an empty string, -1 for an integer, or
 * NaN for a floating-point number. Times are strings in ISO-8601 UTC.
 */
@NullMarked
package io.arewealive.jmx;

import org.jspecify.annotations.NullMarked;
