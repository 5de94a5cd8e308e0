/** The installation by a Debian or RPM package, and systemd. */
@NullMarked
package io.arewealive.standalone.system;

import org.jspecify.annotations.NullMarked;
