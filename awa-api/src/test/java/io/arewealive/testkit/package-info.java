/**
 * Test fixtures that several modules share; they are not part of the product. Most of them record the operations of clients of the
 * key-value store and check that these histories are linearizable.
 */
@NullMarked
package io.arewealive.testkit;

import org.jspecify.annotations.NullMarked;
