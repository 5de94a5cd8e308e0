package io.arewealive.snmp.mib;

import io.arewealive.failover.PackageStatus;
import io.arewealive.internal.show.Column;
import java.util.List;

/** Defines {@code awaPackageTable}. */
final class PackageColumns {

    private PackageColumns() {}

    static Table<PackageStatus> table() {
        return new Table<>(
                9,
                "awaPackage",
                PackageStatus.COLUMNS.description(),
                "The failover packages, as observed by the reporting node. Unknown values have no instance; lists are"
                        + " one text, separated by semicolons.",
                "Number of the package: 31 bits of the CRC-32 of its name, identical on all agents and stable for that"
                        + " name.",
                List.of(
                        Leaf.of(2, "awaPackageName", column("name")),
                        Leaf.of(3, "awaPackageState", Description.PACKAGE_STATE.words(), column("state")),
                        Leaf.of(4, "awaPackageNode", column("node")),
                        Leaf.of(5, "awaPackageToken", Syntax.TOKEN, column("token")),
                        Leaf.of(6, "awaPackageSince", column("since")),
                        Leaf.of(7, "awaPackageCandidates", column("candidates")),
                        Leaf.of(8, "awaPackageAddresses", column("addresses")),
                        Leaf.of(9, "awaPackageWhy", column("why")),
                        Leaf.of(10, "awaPackageProblem", column("problem"))),
                View::packages);
    }

    private static Column<PackageStatus> column(String name) {
        return PackageStatus.COLUMNS.column(name);
    }
}
