package io.arewealive.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import org.junit.jupiter.api.Test;

class ApiArchitectureTest {

    private static final ArchRule DEPENDS_ONLY_ON_JAVA = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("java..", "javax.sql", "org.jspecify.annotations", "io.arewealive..");

    @Test
    void apiDependsOnlyOnJava() {
        JavaClasses api = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.arewealive");

        DEPENDS_ONLY_ON_JAVA.check(api);
    }

    @Test
    void detectsDependencyOnLibrary() {
        JavaClasses planted = new ClassFileImporter().importPackages("io.arewealive.architecture.planted");

        assertEquals(
                1,
                DEPENDS_ONLY_ON_JAVA
                        .evaluate(planted)
                        .getFailureReport()
                        .getDetails()
                        .size());
    }
}
