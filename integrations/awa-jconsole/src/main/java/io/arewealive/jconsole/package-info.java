/**
 * The AWA tab for JConsole. The plugin needs only the JDK, and only reads MBeans.
 *
 * <p>This package is not API. Its classes are public only where the JDK's service loader requires it.
 */
@NullMarked
package io.arewealive.jconsole;

import org.jspecify.annotations.NullMarked;
