/** Looks up the values of one view by OID, for GET and GETNEXT. The code has no side effects. */
@NullMarked
package io.arewealive.snmp.tree;

import org.jspecify.annotations.NullMarked;
