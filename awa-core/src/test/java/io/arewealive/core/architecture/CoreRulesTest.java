package io.arewealive.core.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests each rule on planted classes that violate it and on similar ones that do not. */
class CoreRulesTest {

    private static final String ROOT = "io.arewealive.core.architecture.planted";
    private static final JavaClasses PLANTED = new ClassFileImporter().importPackages(ROOT);
    private static final Pattern OFFENDER =
            Pattern.compile("(?:Constructor|Method|Class|Field) <" + Pattern.quote(ROOT) + "\\.([\\w.]+)");

    private final CoreRules rules = new CoreRules(ROOT);

    @Test
    void detectsPackageCycle() {
        assertEquals(Set.of("left.Left", "right.Right"), offenders(rules.packagesHaveNoCycles()));
    }

    @Test
    void detectsPackageWithoutLayer() {
        assertEquals(Set.of("left.Left", "right.Right"), offenders(rules.everyPackageHasLayer()));
    }

    @Test
    void detectsUseOfUnlistedPackage() {
        Set<String> offenders = rules.layersUseOnlyListedPackages()
                .flatMap(rule -> offenders(rule).stream())
                .collect(Collectors.toSet());

        assertEquals(Set.of("consensus.KnowsTheRuntime"), offenders);
    }

    @Test
    void detectsUseOfLaterPackageOfMachine() {
        assertEquals(
                List.of("consensus.machine"),
                rules.machinePackagesUseOnlyEarlierOnes()
                        .flatMap(rule -> offenders(rule).stream())
                        .toList());
    }

    @Test
    void detectsUseOfLaterPartOfPackages() {
        assertEquals(
                List.of("packages.rules"),
                rules.partsOfPackagesUseOnlyEarlierOnes()
                        .flatMap(rule -> offenders(rule).stream())
                        .toList());
    }

    @Test
    void detectsSideEffectsInRulesOfPackages() {
        assertEquals(Set.of("packages.rules"), offenders(rules.rulesThatReadRecordsHaveNoSideEffects()));
    }

    @Test
    void detectsOpenFieldInSharedState() {
        assertEquals(Set.of("consensus.machine"), offenders(rules.sharedStateOfMachineIsPrivate()));
    }

    @Test
    void detectsAlarmOutsideAlerts() {
        assertEquals(Set.of("runtime.Alarms"), offenders(rules.onlyAlertsUseTheHold()));
        assertEquals(Set.of("runtime.Alarms"), offenders(rules.producersOfProblemsDoNotMute()));
        assertEquals(Set.of("runtime.Alarms"), offenders(rules.onlyAlertsAndChangesOfStateAreEvents()));
    }

    @Test
    void detectsJGroupsOutsideNetwork() {
        assertEquals(Set.of("runtime.UsesLibraries"), offenders(rules.onlyNetworkUsesJGroups()));
    }

    @Test
    void detectsJpaOutsideDatabase() {
        assertEquals(Set.of("runtime.UsesLibraries"), offenders(rules.onlyDatabaseUsesJpa()));
    }

    @Test
    void detectsSideEffectsInPurePackage() {
        assertEquals(
                Set.of(
                        "consensus.Concurrent",
                        "consensus.Logs",
                        "consensus.OpensFiles",
                        "consensus.OpensSockets",
                        "consensus.ReadsStreams",
                        "consensus.SystemLogs",
                        "consensus.Threaded"),
                offenders(rules.purePackagesHaveNoSideEffects()));
    }

    @Test
    void detectsUseOfOtherPackageInPurePackage() {
        assertEquals(Set.of("consensus.KnowsTheRuntime"), offenders(rules.purePackagesUseOnlyPurePackages()));
    }

    @Test
    void detectsRandomSourceInPurePackage() {
        assertEquals(
                Set.of("consensus.Rolls", "consensus.Shuffles"), offenders(rules.purePackagesCreateNoRandomSource()));
    }

    @Test
    void detectsClockInPurePackage() {
        assertEquals(Set.of("consensus.Ticks", "consensus.NodeAssembly"), offenders(rules.purePackagesReadNoClock()));
    }

    @Test
    void detectsClockOutsideNodeAssembly() {
        assertEquals(
                Set.of(
                        "runtime.Calls",
                        "runtime.Dates",
                        "runtime.Nested",
                        "runtime.Now",
                        "runtime.Refers",
                        "consensus.Ticks"),
                offenders(rules.onlyNodeAssemblyReadsClock()));
    }

    @Test
    void acceptsMissingPackages() {
        var none = new ClassFileImporter().importPackages("io.arewealive.none");

        new CoreRules("io.arewealive.none").all().forEach(rule -> rule.check(none));
    }

    private static Set<String> offenders(ArchRule rule) {
        return rule.evaluate(PLANTED).getFailureReport().getDetails().stream()
                .flatMap(detail -> OFFENDER.matcher(detail).results())
                .map(match -> simple(match.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The package and the outermost class of a member. */
    private static String simple(String member) {
        String[] parts = member.split("[.$]", -1);
        return parts[0] + "." + parts[1];
    }
}
