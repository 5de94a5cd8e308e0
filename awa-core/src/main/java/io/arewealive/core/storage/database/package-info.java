/**
 * Copies nodes, changes and events to a database for SQL queries, through JPA. The replicated log remains
 * authoritative.
 */
@NullMarked
package io.arewealive.core.storage.database;

import org.jspecify.annotations.NullMarked;
