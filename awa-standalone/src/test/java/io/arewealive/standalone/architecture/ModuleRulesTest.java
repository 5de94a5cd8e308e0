package io.arewealive.standalone.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Tests each rule on planted classes that violate it and on similar ones that do not. */
class ModuleRulesTest {

    private static final String ROOT = "io.arewealive.standalone.architecture.planted";
    private static final JavaClasses PLANTED = new ClassFileImporter().importPackages(ROOT);
    private static final Pattern OFFENDER =
            Pattern.compile("(?:Constructor|Method|Class|Field) <" + Pattern.quote(ROOT) + "\\.(\\w+\\.\\w+)");

    private final ModuleRules rules = new ModuleRules(ROOT);

    @Test
    void detectsPackageCycle() {
        assertEquals(Set.of("left.Left", "right.Right"), offenders(rules.packagesHaveNoCycles()));
    }

    @Test
    void detectsManagementModuleThatUsesCore() {
        assertEquals(
                Set.of("jmx.KnowsTheCore", "snmp.KnowsTheCore"), offenders(rules.managementModulesUseOnlyTheApi()));
    }

    @Test
    void detectsCoreThatUsesManagementModule() {
        assertEquals(Set.of("core.KnowsAFace"), offenders(rules.coreDoesNotUseManagementModules()));
    }

    @Test
    void detectsCoreLibraryOutsideCore() {
        assertEquals(Set.of("standalone.UsesLibraries"), offenders(rules.onlyCoreUsesItsLibraries()));
    }

    @Test
    void detectsSnmp4jOutsideSnmp() {
        assertEquals(Set.of("standalone.UsesLibraries"), offenders(rules.onlySnmpUsesSnmp4j()));
    }

    @Test
    void detectsJavaSerialization() {
        assertEquals(Set.of("core.Deserializes", "core.Serializes"), offenders(rules.noClassUsesJavaSerialization()));
    }

    @Test
    void detectsExitOutsidePrograms() {
        assertEquals(Set.of("core.Exits", "core.Halts"), offenders(rules.onlyProgramsExit()));
    }

    @Test
    void detectsPrintingOutsidePrograms() {
        assertEquals(Set.of("core.Prints", "core.PrintsTraces"), offenders(rules.onlyProgramsPrint()));
    }

    @Test
    void detectsThreadsCreatedOutsideThreadPackage() {
        assertEquals(Set.of("core.MakesThreads"), offenders(rules.onlyThreadPackageCreatesThreads()));
        assertEquals(
                3,
                rules.onlyThreadPackageCreatesThreads()
                        .evaluate(PLANTED)
                        .getFailureReport()
                        .getDetails()
                        .size());
    }

    @Test
    void detectsSynchronousLogging() {
        assertEquals(Set.of("core.LogsByItself"), offenders(rules.coreLogsAsynchronously()));
    }

    @Test
    void detectsHostNameLookup() {
        assertEquals(Set.of("core.LooksUp"), offenders(rules.onlyOwnNameResolvesHostNames()));
    }

    @Test
    void detectsPackageWithoutNullMarked() {
        assertEquals(Set.of("unmarked.Unmarked"), offenders(rules.packagesAreNullMarked()));
    }

    private static Set<String> offenders(ArchRule rule) {
        return rule.evaluate(PLANTED).getFailureReport().getDetails().stream()
                .flatMap(detail -> OFFENDER.matcher(detail).results())
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
