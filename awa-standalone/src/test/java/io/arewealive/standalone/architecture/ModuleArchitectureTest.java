package io.arewealive.standalone.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("All modules")
@Tag("slow")
class ModuleArchitectureTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location ->
                    !location.contains("io/arewealive/testkit/")) // classes that the tests of several modules share
            .importPackages("io.arewealive");

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void obeysRule(ArchRule rule) {
        rule.check(CLASSES);
    }

    static Stream<ArchRule> obeysRule() {
        return new ModuleRules("io.arewealive").all();
    }

    @ParameterizedTest
    @ValueSource(strings = {"io.arewealive", "io.arewealive.core", "io.arewealive.jmx", "io.arewealive.snmp"})
    void analyzesEachModule(String packageName) {
        assertTrue(CLASSES.containPackage(packageName), packageName);
    }

    @Test
    void excludesTests() {
        assertTrue(CLASSES.stream().noneMatch(type -> type.getName().contains("planted")));
    }
}
