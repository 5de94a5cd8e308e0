/**
 * Describes in one place how each type is displayed and sent: its columns with their names, units and descriptions, and
 * how an instance is converted to values and back. Also formats exceptions for operators.
 */
@Internal
@NullMarked
package io.arewealive.internal.show;

import io.arewealive.part.Internal;
import org.jspecify.annotations.NullMarked;
