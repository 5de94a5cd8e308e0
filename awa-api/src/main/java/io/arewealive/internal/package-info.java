/** Not API: the rules of jobs and names that real nodes and the in-memory node share. */
@Internal
@NullMarked
package io.arewealive.internal;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
