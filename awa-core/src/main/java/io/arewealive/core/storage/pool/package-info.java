/** Connections to the database of the host application that do not depend on the load of its pool. */
@NullMarked
package io.arewealive.core.storage.pool;

import org.jspecify.annotations.NullMarked;
