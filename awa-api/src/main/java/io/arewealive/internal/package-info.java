/** Not API: due times, attempts and names of jobs, which the API validates and the core uses. */
@Internal
@NullMarked
package io.arewealive.internal;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
