package io.arewealive.standalone.text;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A service, job, package or health check that gets its own check in Nagios or Icinga.
 *
 * @param kind the {@code check_awa} option that selects the object, without dashes
 */
public record ObjectCheck(String kind, String name) {

    /**
     * Matches the names that can get their own check. Other characters have a special meaning in Nagios, in the shell,
     * or in {@code --except}.
     */
    private static final Pattern SAFE_NAME = Pattern.compile("[A-Za-z0-9._-]+");

    /**
     * The maximum length of the {@code --except} list, in which the cluster check names all objects that have their own
     * check. The length is limited because Nagios limits a command to 8 KB.
     */
    private static final int MAX_LIST_LENGTH = 6_000;

    /**
     * Returns the packages, services, jobs and health checks that can have their own check. An object is left out if its name is
     * unsafe, or if it does not fit into the {@code --except} list. The cluster check covers the objects that are left
     * out.
     */
    static List<ObjectCheck> of(ClusterStatus status) {
        List<ObjectCheck> all = new ArrayList<>();
        status.sections().of(Section.PACKAGES).forEach(each -> all.add(new ObjectCheck("package", each.name())));
        status.sections().of(Section.SERVICES).forEach(each -> all.add(new ObjectCheck("service", each.name())));
        status.jobs().forEach(each -> all.add(new ObjectCheck("job", each.name())));
        status.sections().of(Section.HEALTH_CHECKS).stream()
                .map(each -> new ObjectCheck("health", each.name()))
                .distinct()
                .forEach(all::add);
        all.removeIf(each -> !SAFE_NAME.matcher(each.name()).matches());
        int length = 0;
        for (int i = 0; i < all.size(); i++) {
            length += all.get(i).reference().length() + 1;
            if (length > MAX_LIST_LENGTH) {
                return all.subList(0, i);
            }
        }
        return all;
    }

    /** Returns the name of the check in the monitoring system. {@code trap_awa} uses the same name. */
    String description() {
        return kind + " " + name;
    }

    /** Returns the name by which {@code --except} refers to this object. */
    String reference() {
        return kind + ":" + name;
    }
}
