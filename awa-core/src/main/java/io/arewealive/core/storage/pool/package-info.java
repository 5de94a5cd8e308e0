/** Provides connections to the host application's database, independently of the load on the application's pool. */
@NullMarked
package io.arewealive.core.storage.pool;

import org.jspecify.annotations.NullMarked;
