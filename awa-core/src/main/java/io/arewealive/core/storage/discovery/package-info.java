/** Access to the table in the application's database through which instances find each other. */
@NullMarked
package io.arewealive.core.storage.discovery;

import org.jspecify.annotations.NullMarked;
