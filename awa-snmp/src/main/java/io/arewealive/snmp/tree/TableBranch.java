package io.arewealive.snmp.tree;

import io.arewealive.snmp.mib.Leaf;
import io.arewealive.snmp.mib.Rows;
import io.arewealive.snmp.mib.Table;
import io.arewealive.snmp.mib.View;
import java.util.List;
import java.util.Optional;
import org.snmp4j.smi.Null;
import org.snmp4j.smi.OID;
import org.snmp4j.smi.Variable;
import org.snmp4j.smi.VariableBinding;

/**
 * The columns of a table whose rows have a single index. A walk returns the cells column by column.
 *
 * @param base the OID of the table's entry
 * @param table the table
 * @param <R> the type of a row
 */
public record TableBranch<R>(OID base, Table<R> table) implements Branch {

    private static final long UNSIGNED = 0xFFFF_FFFFL;

    @Override
    public Variable get(View view, OID oid) {
        int length = base.size();
        if (oid.size() <= length) {
            return Null.noSuchObject;
        }
        for (Leaf<R> leaf : table.columns()) {
            if (leaf.number() == oid.get(length)) {
                return oid.size() == length + 2 ? cell(view, leaf, unsigned(oid, length + 1)) : Null.noSuchInstance;
            }
        }
        return Null.noSuchObject;
    }

    @Override
    public Optional<VariableBinding> next(View view, OID after) {
        int length = base.size();
        if (after.compareTo(base) <= 0) {
            return findFrom(view, 0, 0);
        }
        if (!after.startsWith(base)) {
            return Optional.empty();
        }
        long wanted = unsigned(after, length);
        List<Leaf<R>> columns = table.columns();
        for (int at = 0; at < columns.size(); at++) {
            int number = columns.get(at).number();
            if (number > wanted) {
                return findFrom(view, at, 0);
            }
            if (number == wanted) {
                return findFrom(
                        view,
                        at,
                        after.size() == length + 1 ? 0 : rows(view).positionAfter(unsigned(after, length + 1)));
            }
        }
        return Optional.empty();
    }

    /** Returns the first cell that has a value, searching in walk order from the given column and row position. */
    private Optional<VariableBinding> findFrom(View view, int column, int place) {
        Rows<R> rows = rows(view);
        List<Leaf<R>> columns = table.columns();
        int row = place;
        for (int at = column; at < columns.size(); at++) {
            Leaf<R> leaf = columns.get(at);
            for (; row < rows.size(); row++) {
                Optional<Variable> value = leaf.read().apply(rows.row(row));
                if (value.isPresent()) {
                    return Optional.of(new VariableBinding(
                            new OID(base.getValue(), new int[] {leaf.number(), (int) rows.index(row)}), value.get()));
                }
            }
            row = 0;
        }
        return Optional.empty();
    }

    private Variable cell(View view, Leaf<R> leaf, long index) {
        Rows<R> rows = rows(view);
        int place = rows.positionOf(index);
        return place < 0
                ? Null.noSuchInstance
                : leaf.read().apply(rows.row(place)).orElse(Null.noSuchInstance);
    }

    private Rows<R> rows(View view) {
        return table.rows().apply(view);
    }

    private static long unsigned(OID oid, int at) {
        return oid.get(at) & UNSIGNED;
    }
}
