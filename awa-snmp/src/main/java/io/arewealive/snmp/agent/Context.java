package io.arewealive.snmp.agent;

import io.arewealive.snmp.mib.View;
import io.arewealive.snmp.tree.Tree;
import java.util.function.Supplier;

/**
 * The data of one SNMP context.
 *
 * @param tree the MIB objects that the context exposes
 * @param views supplies the latest view; must return immediately
 */
public record Context(Tree tree, Supplier<View> views) {}
