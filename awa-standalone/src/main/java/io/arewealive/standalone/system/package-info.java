/** Support for installations by a Debian or RPM package, and for systemd. */
@NullMarked
package io.arewealive.standalone.system;

import org.jspecify.annotations.NullMarked;
