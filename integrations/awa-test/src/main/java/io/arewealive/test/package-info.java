/** An in-memory {@code Awa} for unit tests of applications; see {@link io.arewealive.test.InMemoryAwa}. */
@NullMarked
package io.arewealive.test;

import org.jspecify.annotations.NullMarked;
