/** A ShedLock lock provider that uses the locks of an AWA cluster. */
@NullMarked
package io.arewealive.shedlock;

import org.jspecify.annotations.NullMarked;
