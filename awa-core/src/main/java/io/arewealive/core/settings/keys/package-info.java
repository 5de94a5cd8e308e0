/** The catalogue of all settings, and the values of one configuration. */
@NullMarked
package io.arewealive.core.settings.keys;

import org.jspecify.annotations.NullMarked;
