/** Not API: rules that several modules of AWA share, such as the due times, attempts and names of jobs. */
@Internal
@NullMarked
package io.arewealive.internal;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
