/** Not API: the rules of jobs and names that real nodes and the in-memory node share. */
@NullMarked
package io.arewealive.internal;

import org.jspecify.annotations.NullMarked;
