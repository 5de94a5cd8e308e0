/** Scheduled backups of a server. */
@NullMarked
package io.arewealive.standalone.backup;

import org.jspecify.annotations.NullMarked;
