package io.arewealive.snmp.tree;

import io.arewealive.snmp.mib.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/** All MIB objects of an agent, ordered by OID. Immutable. */
public final class Tree {

    private final List<Branch> branches;

    private Tree(List<Branch> branches) {
        this.branches = branches;
    }

    /** Creates a tree. Branches must not be nested in one another. */
    public static Tree of(List<Scalars<?>> scalars, List<TableBranch<?>> tables) {
        List<Branch> all = new ArrayList<>(scalars);
        all.addAll(tables);
        all.sort(Comparator.comparing(Branch::base));
        return new Tree(List.copyOf(all));
    }

    /**
     * Returns the value of exactly this instance, or {@code noSuchObject} or {@code noSuchInstance} if it does not
     * exist.
     */
    public Variable get(View view, OID oid) {
        for (Branch branch : branches) {
            if (oid.startsWith(branch.base())) {
                return branch.get(view, oid);
            }
        }
        return Null.noSuchObject;
    }

    /** Returns the first instance that follows the given OID, or empty at the end of the MIB. */
    public Optional<VariableBinding> next(View view, OID after) {
        for (Branch branch : branches) {
            boolean behind = after.compareTo(branch.base()) > 0 && !after.startsWith(branch.base());
            if (!behind) {
                Optional<VariableBinding> found = branch.next(view, after);
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }
}
