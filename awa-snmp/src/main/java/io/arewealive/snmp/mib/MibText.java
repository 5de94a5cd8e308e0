package io.arewealive.snmp.mib;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Formats AWA-MIB as text in SMIv2. */
public final class MibText {

    private static final int WIDTH = 72;
    private static final String ENTERPRISES = "1.3.6.1.4.1";
    private static final Map<String, String> KNOWN_NAMES = Map.of(
            "1.3",
            "org",
            "1.3.6",
            "dod",
            "1.3.6.1",
            "internet",
            "1.3.6.1.2",
            "mgmt",
            "1.3.6.1.3",
            "experimental",
            "1.3.6.1.4",
            "private",
            ENTERPRISES,
            "enterprises",
            ENTERPRISES + ".8072",
            "netSnmp",
            ENTERPRISES + ".8072.9999",
            "netSnmpExperimental",
            ENTERPRISES + ".8072.9999.9999",
            "netSnmpPlaypen");
    private static final Pattern DOT = Pattern.compile("\\.");
    private static final Pattern SPACE = Pattern.compile(" ");

    /**
     * The module revisions, newest first. Every change adds a revision, and revisions are never removed (RFC 2578,
     * section 10).
     */
    private static final List<Map.Entry<String, String>> REVISIONS = List.of(
            Map.entry("202701080000Z", "Adds health checks, and the health and release of each node."),
            Map.entry("202701020000Z", "Adds the maintenance window of the reporting node."),
            Map.entry("202612310000Z", "Adds the general notifications of alerts."),
            Map.entry("202612290000Z", "Adds the codes of problems."),
            Map.entry("202612280000Z", "The cluster, its nodes, leaderships, packages, services, changes and events."),
            Map.entry("202612220000Z", "The cluster, its nodes, leaderships, packages, services, changes and events."),
            Map.entry("202611280000Z", "The cluster, its nodes, changes and events."));

    /**
     * The groups that were added after {@code awaCompliance} was released. A released group or compliance statement
     * must not gain members (RFC 2580, section 7), so new objects need a new group and a new compliance statement.
     */
    private static final Set<String> LATER_GROUPS = Set.of("awaCodeGroup");

    private static final List<String> MAINTENANCE_OBJECTS = List.of("awaClusterViewerMaintenance");
    private static final List<String> HEALTH_OBJECTS =
            List.of("awaClusterRollout", "awaNodeHealth", "awaNodeFailingChecks", "awaNodeRelease", "awaNodeReady");

    private static final List<String> ALERT_OBJECTS = List.of("awaEventAlert", "awaEventAlertCode", "awaEventRemedy");
    private static final List<String> ALERT_NOTIFICATIONS =
            List.of("awaAlertRaised", "awaAlertCleared", "awaAlertsReset");

    private final Root root;
    private final AwaMib mib;
    private final StringBuilder text = new StringBuilder();

    private MibText(Root root) {
        this.root = root;
        this.mib = AwaMib.at(root);
    }

    /** Returns the text of the module below this root. */
    public static String of(Root root) {
        var text = new MibText(root);
        text.write();
        return text.text.toString();
    }

    private void write() {
        line("AWA-MIB DEFINITIONS ::= BEGIN");
        imports();
        identity();
        Convention.ALL.forEach(this::convention);
        Description.CONVENTIONS.forEach(this::convention);
        heading("The tree");
        for (String node : List.of(
                "awaNotifications =awaMIB 0",
                "awaObjects       =awaMIB 1",
                "awaConformance   =awaMIB 2",
                "awaIdentities    =awaMIB 3",
                "awaServer        =awaIdentities 1",
                "awaCluster       =awaObjects 1",
                "awaCompliances   =awaConformance 1",
                "awaGroups        =awaConformance 2")) {
            line(node.replace("=", "OBJECT IDENTIFIER ::= { ") + " }");
        }
        heading("The cluster");
        mib.cluster().forEach(leaf -> object(leaf, "awaCluster"));
        mib.tables().forEach(this::table);
        heading("Notifications");
        mib.notices().forEach(this::notice);
        conformance();
        line("");
        line("END");
    }

    /**
     * Writes the {@code IMPORTS} clause. The clause lists only symbols that are built into Net-SNMP, so Net-SNMP needs
     * no files for the imported modules.
     */
    private void imports() {
        line("");
        line("IMPORTS");
        line("    MODULE-COMPLIANCE, NOTIFICATION-GROUP, OBJECT-GROUP");
        line("        FROM SNMPv2-CONF");
        line("    Counter64, Gauge32, MODULE-IDENTITY, NOTIFICATION-TYPE,");
        line("    OBJECT-TYPE, Unsigned32");
        line("        FROM SNMPv2-SMI");
        line("    TEXTUAL-CONVENTION");
        line("        FROM SNMPv2-TC;");
    }

    private void identity() {
        line("");
        line("awaMIB MODULE-IDENTITY");
        line("    LAST-UPDATED \"%s\"".formatted(REVISIONS.get(0).getKey()));
        line("    ORGANIZATION \"The AWA project\"");
        line("    CONTACT-INFO \"The AWA project\"");
        description("The state of an AWA cluster: which nodes are alive, which of them are leaders, and the status of"
                + " packages, services and checks. The agent of any node reports on the whole cluster, with or"
                + " without a quorum. All objects are read-only. Unknown values have no instance.");
        for (Map.Entry<String, String> revision : REVISIONS) {
            line("    REVISION     \"%s\"".formatted(revision.getKey()));
            description(revision.getValue());
        }
        line(wrapped("::= { %s }".formatted(parent()), "    "));
    }

    /**
     * Returns the root OID as a path, such as {@code iso org(3) dod(6) ...}. Every arc except the last is named: with
     * its registered name if {@link #KNOWN_NAMES} has it, and otherwise with a generated name.
     */
    private String parent() {
        String[] first = {"ccitt", "iso", "joint-iso-ccitt"};
        var words = new StringBuilder(first[root.text().charAt(0) - '0']);
        var path = new StringBuilder(root.text().substring(0, 1));
        String[] rest = DOT.split(root.text().substring(path.length() + 1), -1);
        for (int i = 0; i < rest.length - 1; i++) {
            path.append('.').append(rest[i]);
            words.append(' ')
                    .append(KNOWN_NAMES.getOrDefault(path.toString(), "awaArc" + (i + 1)))
                    .append("(" + rest[i] + ")");
        }
        return words + " " + rest[rest.length - 1];
    }

    private void convention(Convention convention) {
        line("");
        line("%s ::= TEXTUAL-CONVENTION".formatted(convention.name()));
        if (!convention.hint().isEmpty()) {
            line("    DISPLAY-HINT \"%s\"".formatted(convention.hint()));
        }
        line("    STATUS       current");
        description(convention.description());
        line("    SYNTAX       %s".formatted(convention.syntax()));
    }

    private void convention(Enumeration<?> convention) {
        line("");
        line("%s ::= TEXTUAL-CONVENTION".formatted(convention.name()));
        line("    STATUS       current");
        description(convention.description());
        line("    SYNTAX       INTEGER {");
        line(wrapped(convention.listed(), "                     "));
        line("                 }");
    }

    private void object(Leaf<?> leaf, String parent) {
        object(leaf.name(), leaf.syntax().name(), leaf.units(), "read-only", leaf.description(), parent, leaf.number());
    }

    private void object(
            String name, String syntax, String units, String access, String description, String parent, int number) {
        line("");
        line("%s OBJECT-TYPE".formatted(name));
        line("    SYNTAX       %s".formatted(syntax));
        if (!units.isEmpty()) {
            line("    UNITS        \"%s\"".formatted(units));
        }
        line("    MAX-ACCESS   %s".formatted(access));
        line("    STATUS       current");
        description(description);
        line("    ::= { " + parent + " " + number + " }");
    }

    private void table(Table<?> table) {
        String entry = table.stem() + "Entry";
        String row = Character.toUpperCase(entry.charAt(0)) + entry.substring(1);
        heading(table.stem() + "Table");
        object(
                table.stem() + "Table",
                "SEQUENCE OF " + row,
                "",
                "not-accessible",
                table.description(),
                "awaObjects",
                table.number());
        line("");
        line("%s OBJECT-TYPE".formatted(entry));
        line("    SYNTAX       %s".formatted(row));
        line("    MAX-ACCESS   not-accessible");
        line("    STATUS       current");
        description(table.what());
        line("    INDEX        { %s }".formatted(table.indexName()));
        line("    ::= { %sTable 1 }".formatted(table.stem()));
        line("");
        line("%s ::= SEQUENCE {".formatted(row));
        List<String> members = new ArrayList<>();
        members.add("    %-24s Unsigned32".formatted(table.indexName()));
        table.columns()
                .forEach(leaf -> members.add(
                        "    %-24s %s".formatted(leaf.name(), leaf.syntax().word())));
        line(String.join(",\n", members));
        line("}");
        object(table.indexName(), Syntax.INDEX.name(), "", "not-accessible", table.indexDescription(), entry, 1);
        table.columns().forEach(leaf -> object(leaf, entry));
    }

    private void notice(NotificationType notice) {
        line("");
        line("%s NOTIFICATION-TYPE".formatted(notice.name()));
        line("    OBJECTS {");
        line(wrapped(String.join(", ", notice.objects()), "        "));
        line("    }");
        line("    STATUS       current");
        description(notice.description());
        line("    ::= { awaNotifications " + notice.number() + " }");
    }

    private void conformance() {
        heading("Conformance");
        List<String> groups = new ArrayList<>();
        groups.add(group(
                "OBJECT-GROUP",
                "awaClusterGroup",
                "OBJECTS",
                mib.cluster().stream()
                        .map(Leaf::name)
                        .filter(name -> !MAINTENANCE_OBJECTS.contains(name) && !HEALTH_OBJECTS.contains(name))
                        .toList(),
                "The cluster as a whole.",
                1));
        mib.tables().stream()
                .filter(table -> !table.stem().equals(HealthCheckColumns.STEM))
                .forEach(table -> groups.add(group(table)));
        groups.add(group(
                "NOTIFICATION-GROUP",
                "awaNotificationGroup",
                "NOTIFICATIONS",
                mib.notices().stream()
                        .map(NotificationType::name)
                        .filter(name -> !ALERT_NOTIFICATIONS.contains(name))
                        .toList(),
                "The notifications that an agent sends.",
                20));
        compliance(
                "awaCompliance",
                "The objects and notifications that every agent of AWA supports.",
                groups.stream().filter(group -> !LATER_GROUPS.contains(group)).toList(),
                1);
        compliance("awaCompliance2", "The same, with the codes of problems.", groups, 2);
        groups.add(group("OBJECT-GROUP", "awaAlertGroup", "OBJECTS", ALERT_OBJECTS, "The alert of an event.", 21));
        groups.add(group(
                "NOTIFICATION-GROUP",
                "awaAlertNotificationGroup",
                "NOTIFICATIONS",
                ALERT_NOTIFICATIONS,
                "The general notifications of alerts.",
                22));
        compliance("awaCompliance3", "The same, with alerts.", groups, 3);
        groups.add(group(
                "OBJECT-GROUP",
                "awaMaintenanceGroup",
                "OBJECTS",
                MAINTENANCE_OBJECTS,
                "The maintenance window of the reporting node.",
                23));
        compliance("awaCompliance4", "The same, with the maintenance window.", groups, 4);
        groups.add(group(HealthCheckColumns.table()));
        groups.add(group(
                "OBJECT-GROUP", "awaHealthGroup", "OBJECTS", HEALTH_OBJECTS, "The health and release of nodes.", 24));
        compliance("awaCompliance5", "The same, with health checks and releases.", groups, 5);
    }

    private void compliance(String name, String description, List<String> groups, int number) {
        line("");
        line(name + " MODULE-COMPLIANCE");
        line("    STATUS       current");
        description(description);
        line("    MODULE");
        line("    MANDATORY-GROUPS {");
        line(wrapped(String.join(", ", groups), "        "));
        line("    }");
        line("    ::= { awaCompliances " + number + " }");
    }

    private String group(Table<?> table) {
        return group(
                "OBJECT-GROUP",
                table.stem() + "Group",
                "OBJECTS",
                table.columns().stream()
                        .map(Leaf::name)
                        .filter(name -> !ALERT_OBJECTS.contains(name) && !HEALTH_OBJECTS.contains(name))
                        .toList(),
                table.description(),
                table.number());
    }

    private String group(
            String macro, String name, String keyword, List<String> members, String description, int number) {
        line("");
        line("%s %s".formatted(name, macro));
        line("    %s {".formatted(keyword));
        line(wrapped(String.join(", ", members), "        "));
        line("    }");
        line("    STATUS       current");
        description(description);
        line("    ::= { awaGroups " + number + " }");
        return name;
    }

    private void description(String sentence) {
        line("    DESCRIPTION");
        line(wrapped("\"" + sentence + "\"", "        "));
    }

    private void heading(String about) {
        line("");
        line("-- %s".formatted(about));
    }

    private void line(String line) {
        text.append(line).append('\n');
    }

    private static String wrapped(String words, String indent) {
        var lines = new StringBuilder(indent);
        int column = indent.length();
        for (String word : SPACE.split(words, -1)) {
            boolean first = column == indent.length();
            if (!first && column + 1 + word.length() > WIDTH) {
                lines.append('\n').append(indent);
                column = indent.length();
                first = true;
            }
            lines.append(first ? "" : " ").append(word);
            column += word.length() + (first ? 0 : 1);
        }
        return lines.toString();
    }
}
