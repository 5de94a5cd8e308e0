/** A fake node for the tests of JMX, SNMP and HTTP. Unlike the node of awa-test, it shows whatever status and events a test gives it. */
@NullMarked
package io.arewealive.testkit.fake;

import org.jspecify.annotations.NullMarked;
