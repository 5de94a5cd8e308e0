/**
 * Describes once how each type is shown and sent: its columns with their names, units and descriptions, and how an instance is converted to
 * values and back. Also the text of an exception for people.
 */
@Internal
@NullMarked
package io.arewealive.show;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
