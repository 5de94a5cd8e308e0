/** Text output for people: tables in aligned columns, with or without colours, complete or cut to the size of a screen. */
@Internal
@NullMarked
package io.arewealive.text;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
