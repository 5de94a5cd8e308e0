/** A JUnit 5 extension that runs real nodes in the JVM of a test; see {@link io.arewealive.junit.AwaCluster}. */
@NullMarked
package io.arewealive.junit;

import org.jspecify.annotations.NullMarked;
