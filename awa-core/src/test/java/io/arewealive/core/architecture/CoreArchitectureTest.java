package io.arewealive.core.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.arewealive.core.settings.AwaConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The core")
@Tag("slow")
class CoreArchitectureTest {

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.arewealive.core");

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void obeysRule(ArchRule rule) {
        rule.check(CORE);
    }

    static Stream<ArchRule> obeysRule() {
        return new CoreRules("io.arewealive.core").all();
    }

    @Test
    void everyPartOfConfigurationIsUsed() {
        List<String> unread = new ArrayList<>();
        int parts = 0;
        for (Class<?> type : AwaConfig.class.getDeclaredClasses()) {
            JavaClass holder = CORE.get(type);
            for (var part : type.getRecordComponents()) {
                parts++;
                JavaMethod accessor = holder.getMethod(part.getName());
                if (accessor.getCallsOfSelf().stream().noneMatch(call -> isUser(call.getOriginOwner()))) {
                    unread.add(type.getSimpleName() + "." + part.getName());
                }
            }
        }

        assertEquals(List.of(), unread, "use them, or remove them with their settings");
        assertTrue(parts > 20, "only " + parts + " parts were found: this test reads the wrong classes");
    }

    /** A class that only copies a configuration does not use it. */
    private static boolean isUser(JavaClass caller) {
        return !caller.getName().startsWith(AwaConfig.class.getName())
                && !caller.getSimpleName().equals("ClusterSettings");
    }
}
