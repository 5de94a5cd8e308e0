package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.health.HealthReporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Publishes Actuator's health contributors as health checks of the node. Not thread-safe. */
final class ImportedChecks {

    private static final Log LOG = LogFactory.getLog("io.arewealive");

    private final Awa awa;
    private final ListableBeanFactory beans;
    private final ImportRules rules;
    private final List<HealthReporter> checks = new ArrayList<>();
    private boolean isOpen;

    ImportedChecks(Awa awa, ListableBeanFactory beans, ImportRules rules) {
        this.awa = awa;
        this.beans = beans;
        this.rules = rules;
    }

    /** Registers the checks, unless they are registered already. */
    void open() {
        if (isOpen || !rules.isEnabled()) {
            return;
        }
        isOpen = true;
        Map<String, Contributor> selected = rules.select(contributors());
        List<String> unmatched = rules.unmatchedEssentials(selected);
        if (!unmatched.isEmpty()) {
            LOG.warn(ImportRules.ESSENTIAL + " names " + unmatched + ", but no such health contributor is imported;"
                    + " choose from " + selected.keySet());
        }
        register(selected);
    }

    private void register(Map<String, Contributor> selected) {
        List<String> refused = new ArrayList<>();
        selected.forEach((name, contributor) -> {
            try {
                checks.add(awa.healthCheck(name, rules.optionsOf(contributor), contributor));
            } catch (IllegalArgumentException e) {
                refused.add(name);
            }
        });
        if (!refused.isEmpty()) {
            LOG.warn("AWA does not publish the health contributors " + refused + ", because this node already has 64"
                    + " health checks, or checks with these names; list the contributors that you do not need in "
                    + ImportRules.EXCLUDE);
        }
    }

    private List<Contributor> contributors() {
        ClassLoader loader = ImportedChecks.class.getClassLoader();
        if (ClassUtils.isPresent(Boot3Actuator.INDICATOR, loader)) {
            return Boot3Actuator.contributors(beans);
        }
        return ClassUtils.isPresent(Boot4Actuator.INDICATOR, loader) ? Boot4Actuator.contributors(beans) : List.of();
    }

    void close() {
        checks.forEach(HealthReporter::close);
        checks.clear();
        isOpen = false;
    }
}
