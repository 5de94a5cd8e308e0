package io.arewealive.standalone.text;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A service, job or package that gets its own check in Nagios or Icinga.
 *
 * @param kind the option of {@code check_awa} that selects it, without dashes
 */
public record ObjectCheck(String kind, String name) {

    /** Other characters have a meaning in Nagios, in the shell, or in the option {@code --except}. */
    private static final Pattern SAFE_NAME = Pattern.compile("[A-Za-z0-9._-]+");

    /** The cluster check names all objects, and Nagios limits a command to 8 KB. */
    private static final int MAX_LIST_LENGTH = 6_000;

    /** Returns the objects that can have their own check. The cluster check reports all others. */
    static List<ObjectCheck> of(ClusterStatus status) {
        List<ObjectCheck> all = new ArrayList<>();
        status.sections().of(Section.PACKAGES).forEach(each -> all.add(new ObjectCheck("package", each.name())));
        status.sections().of(Section.SERVICES).forEach(each -> all.add(new ObjectCheck("service", each.name())));
        status.jobs().forEach(each -> all.add(new ObjectCheck("job", each.name())));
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

    /** Returns its name in the monitoring system, which {@code trap_awa} also uses. */
    String description() {
        return kind + " " + name;
    }

    /** Returns its name in the option {@code --except}. */
    String reference() {
        return kind + ":" + name;
    }
}
