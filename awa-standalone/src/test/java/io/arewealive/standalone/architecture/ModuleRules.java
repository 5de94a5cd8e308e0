package io.arewealive.standalone.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Rules for all modules below a root package: that of the project, or that of the planted violations. */
record ModuleRules(String root) {

    ArchRule packagesHaveNoCycles() {
        return slices().assignedFrom(onePerPackage()).should().beFreeOfCycles().allowEmptyShould(true);
    }

    ArchRule managementModulesUseOnlyTheApi() {
        return noClasses()
                .that()
                .resideInAnyPackage(root + ".jmx..", root + ".snmp..", root + ".http..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(root + ".core..", root + ".standalone..", root + ".samples..")
                .allowEmptyShould(true);
    }

    ArchRule coreDoesNotUseManagementModules() {
        return noClasses()
                .that()
                .resideInAPackage(root + ".core..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        root + ".jmx..",
                        root + ".snmp..",
                        root + ".http..",
                        root + ".standalone..",
                        root + ".samples..")
                .allowEmptyShould(true);
    }

    ArchRule onlyCoreUsesItsLibraries() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(root + ".core..", root + ".samples..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "org.jgroups..", "jakarta.persistence..", "org.eclipse.persistence..", "org.hsqldb..")
                .allowEmptyShould(true);
    }

    ArchRule onlySnmpUsesSnmp4j() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".snmp..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.snmp4j..")
                .allowEmptyShould(true);
    }

    ArchRule noClassUsesJavaSerialization() {
        return noClasses()
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(java.io.ObjectInputStream.class, java.io.ObjectOutputStream.class)
                .allowEmptyShould(true);
    }

    ArchRule onlyProgramsExit() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".standalone..")
                .and(describe("are not programs", ModuleRules::isNotProgram))
                .should()
                .accessTargetWhere(describe("end the process", ModuleRules::endsTheProcess))
                .allowEmptyShould(true);
    }

    ArchRule onlyProgramsPrint() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(root + ".standalone..", root + ".samples..")
                .and(describe("are not programs", ModuleRules::isNotProgram))
                .should()
                .accessTargetWhere(describe("print", ModuleRules::prints))
                .allowEmptyShould(true);
    }

    /**
     * Threads come from {@code core.base.thread}, which reports every error that ends one. The JMX client works without the core: it
     * creates its own threads and reports their errors itself.
     */
    ArchRule onlyThreadPackageCreatesThreads() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(root + ".core.base.thread..", root + ".samples..")
                .and(describe(
                        "are not the client's",
                        type -> !Set.of(
                                        "io.arewealive.jmx.Poller",
                                        "io.arewealive.jmx.Deadlines",
                                        "io.arewealive.jmx.RemoteDriver")
                                .contains(type.getName())))
                .should()
                .accessTargetWhere(describe("make threads of their own", ModuleRules::makesThreads))
                .allowEmptyShould(true);
    }

    ArchRule coreLogsAsynchronously() {
        return noClasses()
                .that()
                .resideInAPackage(root + ".core..")
                .and()
                .resideOutsideOfPackage(root + ".core.base.thread..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.slf4j..")
                .allowEmptyShould(true);
    }

    /** A name server that does not respond blocks the caller. Addresses that are already resolved are shown as numbers. */
    ArchRule onlyOwnNameResolvesHostNames() {
        return noClasses()
                .that()
                .doNotHaveSimpleName("OwnName")
                .should()
                .accessTargetWhere(describe("look up a host name that was not configured", ModuleRules::looksUp))
                .allowEmptyShould(true);
    }

    ArchRule packagesAreNullMarked() {
        return classes().should(liveInANullMarkedPackage()).allowEmptyShould(true);
    }

    Stream<ArchRule> all() {
        return Stream.of(
                packagesHaveNoCycles(),
                managementModulesUseOnlyTheApi(),
                coreDoesNotUseManagementModules(),
                onlyCoreUsesItsLibraries(),
                onlySnmpUsesSnmp4j(),
                noClassUsesJavaSerialization(),
                onlyProgramsExit(),
                onlyProgramsPrint(),
                onlyThreadPackageCreatesThreads(),
                coreLogsAsynchronously(),
                onlyOwnNameResolvesHostNames(),
                packagesAreNullMarked());
    }

    private static boolean isNotProgram(JavaClass type) {
        return type.tryGetMethod("main", String[].class).isEmpty();
    }

    private static boolean endsTheProcess(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        return (owner.isEquivalentTo(System.class) || owner.isEquivalentTo(Runtime.class))
                && Set.of("exit", "halt").contains(access.getName());
    }

    private static boolean makesThreads(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        boolean isConstructor = access.getName().equals(JavaConstructor.CONSTRUCTOR_NAME);
        if (isConstructor && (owner.isAssignableTo(Thread.class) || owner.isAssignableTo(java.util.Timer.class))) {
            return true;
        }
        boolean isExecutor = (isConstructor && owner.isAssignableTo(ThreadPoolExecutor.class))
                || (owner.isEquivalentTo(Executors.class) && access.getName().startsWith("new"))
                || (owner.isEquivalentTo(CompletableFuture.class)
                        && access.getName().endsWith("Async"));
        return isExecutor
                && access.getTarget() instanceof AccessTarget.CodeUnitCallTarget target
                && target.getRawParameterTypes().stream()
                        .noneMatch(type ->
                                type.isEquivalentTo(ThreadFactory.class) || type.isEquivalentTo(Executor.class));
    }

    private static boolean prints(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        if (owner.isEquivalentTo(System.class)) {
            return Set.of("out", "err").contains(access.getName());
        }
        return owner.isAssignableTo(Throwable.class)
                && access.getName().equals("printStackTrace")
                && access.getTarget() instanceof com.tngtech.archunit.core.domain.AccessTarget.CodeUnitCallTarget target
                && target.getRawParameterTypes().isEmpty();
    }

    private static boolean looksUp(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        return (owner.isAssignableTo(InetAddress.class) || owner.isEquivalentTo(InetSocketAddress.class))
                && Set.of("getLocalHost", "getHostName", "getCanonicalHostName").contains(access.getName());
    }

    private static ArchCondition<JavaClass> liveInANullMarkedPackage() {
        return new ArchCondition<>("live in a @NullMarked package") {
            @Override
            public void check(JavaClass type, ConditionEvents events) {
                boolean isMarked = type.getPackage().isAnnotatedWith(NullMarked.class);
                events.add(new SimpleConditionEvent(
                        type,
                        isMarked,
                        "Class <%s> lives in a package without package-info.java and @NullMarked"
                                .formatted(type.getName())));
            }
        };
    }

    private SliceAssignment onePerPackage() {
        return new SliceAssignment() {
            @Override
            public String getDescription() {
                return "packages";
            }

            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                String home = type.getPackageName();
                return home.equals(root) || home.startsWith(root + ".")
                        ? SliceIdentifier.of(home)
                        : SliceIdentifier.ignore();
            }
        };
    }
}
