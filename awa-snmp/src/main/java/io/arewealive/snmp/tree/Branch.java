package io.arewealive.snmp.tree;

import io.arewealive.snmp.mib.View;
import java.util.Optional;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/** A group of MIB objects under one OID. */
interface Branch {

    /** Returns the common OID prefix of all objects in this branch. */
    OID base();

    /**
     * Returns the value of exactly this instance, or {@code noSuchObject} or {@code noSuchInstance} if it does not
     * exist.
     */
    Variable get(View view, OID oid);

    /**
     * Returns the first instance in this branch that follows the given OID. The OID may lie before, within or after the
     * branch.
     */
    Optional<VariableBinding> next(View view, OID after);
}
