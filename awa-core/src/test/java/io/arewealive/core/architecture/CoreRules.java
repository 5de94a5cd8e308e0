package io.arewealive.core.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitCallTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaConstructor;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.ReplicatedSettings;
import io.arewealive.status.Problem;
import java.net.InetAddress;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rules for the packages below a root: those of the core, or the planted violations. */
record CoreRules(String root) {

    /** A top-level package of the core, and the other ones that it may use. */
    private record Layer(String name, List<String> uses) {

        Layer(String name, String... uses) {
            this(name, List.of(uses));
        }
    }

    /** All top-level packages. Dependencies point down this list. */
    private static final List<Layer> LAYERS = List.of(
            new Layer(
                    "node",
                    "health",
                    "alerts",
                    "fleet",
                    "packages",
                    "failover",
                    "controller",
                    "records",
                    "process",
                    "runtime",
                    "settings",
                    "storage",
                    "network",
                    "security",
                    "consensus",
                    "problems",
                    "remedy",
                    "base"),
            new Layer("health", "consensus", "base"),
            new Layer(
                    "alerts",
                    "packages",
                    "problems",
                    "controller",
                    "records",
                    "settings",
                    "senders",
                    "consensus",
                    "base"),
            new Layer(
                    "fleet",
                    "packages",
                    "failover",
                    "controller",
                    "records",
                    "process",
                    "settings",
                    "security",
                    "consensus",
                    "problems",
                    "remedy",
                    "base"),
            new Layer(
                    "packages",
                    "failover",
                    "controller",
                    "records",
                    "process",
                    "settings",
                    "consensus",
                    "problems",
                    "remedy",
                    "base"),
            new Layer(
                    "failover",
                    "controller",
                    "records",
                    "process",
                    "runtime",
                    "settings",
                    "senders",
                    "consensus",
                    "problems",
                    "remedy",
                    "base"),
            new Layer("controller", "records", "process", "consensus", "base"),
            new Layer("records", "runtime", "consensus", "remedy", "base"),
            new Layer("process", "settings", "base"),
            new Layer("runtime", "storage", "network", "consensus", "base"),
            new Layer("settings", "senders", "storage", "security", "consensus", "remedy", "base"),
            new Layer("senders", "security", "base"),
            new Layer("storage", "consensus", "remedy", "base"),
            new Layer("network", "security", "consensus", "base"),
            new Layer("security", "base"),
            new Layer("consensus", "problems", "remedy", "base"),
            new Layer("problems"),
            new Layer("remedy"),
            new Layer("base"));

    /** The packages below {@code consensus.machine}. Each may use only those before it. */
    private static final List<String> MACHINE = List.of(
            "context",
            "commands",
            "leases",
            "presence",
            "tree",
            "ring",
            "membership",
            "replication",
            "formation",
            "status");

    /** The packages below {@code packages}. Each may use only those before it. */
    private static final List<String> PACKAGES = List.of("records", "rules", "agents", "host");

    /** Packages without side effects: no I/O, threads, clock, random source or logging. */
    private static final Set<String> PURE = Set.of(
            "alerts.rules",
            "consensus",
            "failover.leadership.rules",
            "failover.jobs.rules",
            "failover.lease.rules",
            "fleet.action",
            "fleet.service",
            "problems",
            "remedy",
            "base.wire");

    private static final Set<String> SIDE_EFFECTS = Set.of(
            "java.lang.Thread",
            "java.lang.ThreadLocal",
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.Runtime",
            "java.lang.System$Logger",
            "java.util.Timer",
            "java.util.TimerTask");

    /** Treats each package as a separate slice, even a parent and its children. */
    ArchRule packagesHaveNoCycles() {
        return slices().assignedFrom(onePerPackage()).should().beFreeOfCycles().allowEmptyShould(true);
    }

    ArchRule everyPackageHasLayer() {
        return classes()
                .that()
                .resideInAPackage(root + "..")
                .should()
                .resideInAnyPackage(under(LAYERS.stream().map(Layer::name)))
                .allowEmptyShould(true);
    }

    Stream<ArchRule> layersUseOnlyListedPackages() {
        return LAYERS.stream()
                .map(layer -> noClasses()
                        .that()
                        .resideInAPackage(root + "." + layer.name() + "..")
                        .should()
                        .dependOnClassesThat(resideInAPackage(root + "..")
                                .and(resideOutsideOfPackages(
                                        under(Stream.concat(Stream.of(layer.name()), layer.uses().stream())))))
                        .allowEmptyShould(true));
    }

    Stream<ArchRule> machinePackagesUseOnlyEarlierOnes() {
        return useOnlyEarlierOnes("consensus.machine", MACHINE);
    }

    Stream<ArchRule> partsOfPackagesUseOnlyEarlierOnes() {
        return useOnlyEarlierOnes("packages", PACKAGES);
    }

    private Stream<ArchRule> useOnlyEarlierOnes(String parent, List<String> parts) {
        return IntStream.range(0, parts.size())
                .mapToObj(last -> noClasses()
                        .that()
                        .resideInAPackage(root + "." + parent + "." + parts.get(last))
                        .should()
                        .dependOnClassesThat(resideInAPackage(root + "." + parent + "..")
                                .and(resideOutsideOfPackages(
                                        under(parts.stream().limit(last + 1L).map(name -> parent + "." + name)))))
                        .allowEmptyShould(true));
    }

    /** They are not among {@link #PURE}, because they read the formats in {@code records} and {@code failover.leadership}. */
    ArchRule rulesThatReadRecordsHaveNoSideEffects() {
        return noClasses()
                .that()
                .resideInAnyPackage(under(Stream.of("packages.records", "packages.rules", "fleet.rules")))
                .should()
                .dependOnClassesThat(describe(
                                "do I/O, threads or logging",
                                (JavaClass type) -> hasSideEffects(type) && !type.isEquivalentTo(InetAddress.class))
                        .or(JavaClass.Predicates.resideInAnyPackage(under(
                                Stream.of("process", "runtime", "packages.agents", "base.thread", "base.files")))))
                .allowEmptyShould(true);
    }

    ArchRule sharedStateOfMachineIsPrivate() {
        return fields().that()
                .areDeclaredInClassesThat()
                .resideInAPackage(root + ".consensus.machine.context")
                .and()
                .areNotStatic()
                .should()
                .bePrivate()
                .allowEmptyShould(true);
    }

    /**
     * Other code reports what is wrong now. The exceptions are the events of nodes, which the replicated state publishes
     * itself.
     */
    ArchRule onlyAlertsUseTheHold() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".alerts..")
                .and(describe(
                        "publish no event of their own after the hold",
                        (JavaClass type) -> !Set.of("AlertTimers", "LogNotices")
                                .contains(outermost(type).getSimpleName())))
                .should()
                .callMethod(ReplicatedSettings.class, "notifyHold")
                .allowEmptyShould(true);
    }

    /** Muting is left to {@code problems.Mutes}. For the classes that are named here, maintenance is part of what they report. */
    ArchRule producersOfProblemsDoNotMute() {
        Set<String> exempt = Set.of(
                "DirectAlerts", // which node reports a lost quorum
                "FenceDevices", // which devices are tested
                "InstanceMinimum", // which instances count
                "LeaseLosses", // whether a loss was planned when it happened
                "MaintenanceNotices",
                "OperationProblems", // whether a node is drained
                "PackageProblems", // the notices of packages
                "StatusProblems", // whether other nodes are expected
                "VacantLeaderships"); // which candidates can be elected
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".problems..")
                .and(describe(
                        "report problems",
                        (JavaClass type) -> !exempt.contains(outermost(type).getSimpleName())
                                && type.getConstructorCallsFromSelf().stream()
                                        .anyMatch(call -> call.getTargetOwner().isEquivalentTo(Problem.class))))
                .should()
                .accessTargetWhere(describe(
                        "asks for maintenance",
                        access -> access.getName().matches("maintenance|maintenanceAt|isInMaintenance")))
                .allowEmptyShould(true);
    }

    /** An alarm comes from a problem. The classes that are named here report changes of state, which history and handlers need. */
    ArchRule onlyAlertsAndChangesOfStateAreEvents() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(root + ".alerts..", root + ".consensus.state..")
                .and(describe(
                        "report no change of state",
                        (JavaClass type) -> !Set.of(
                                        "ActionEvents",
                                        "JobEvents",
                                        "LeadershipCommands",
                                        "LossReports",
                                        "PackageEvents",
                                        "PresenceEvents",
                                        "ServiceEvents",
                                        "UnfinishedWork")
                                .contains(outermost(type).getSimpleName())))
                .should()
                .callConstructorWhere(describe(
                        "creates a cluster event",
                        call -> call.getTargetOwner().isEquivalentTo(ClusterEventDraft.class)))
                .allowEmptyShould(true);
    }

    ArchRule onlyNetworkUsesJGroups() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".network..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("org.jgroups..")
                .allowEmptyShould(true);
    }

    ArchRule onlyDatabaseUsesJpa() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(root + ".storage.database..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("jakarta.persistence..", "org.eclipse.persistence..", "org.hsqldb..")
                .allowEmptyShould(true);
    }

    ArchRule purePackagesHaveNoSideEffects() {
        return noClasses()
                .that()
                .resideInAnyPackage(under(PURE.stream()))
                .should()
                .dependOnClassesThat(describe("do I/O, threads or logging", CoreRules::hasSideEffects))
                .allowEmptyShould(true);
    }

    ArchRule purePackagesUseOnlyPurePackages() {
        return noClasses()
                .that()
                .resideInAnyPackage(under(PURE.stream()))
                .should()
                .dependOnClassesThat(resideInAPackage(root + "..")
                        .and(resideOutsideOfPackages(under(Stream.concat(PURE.stream(), Stream.of("base.values"))))))
                .allowEmptyShould(true);
    }

    ArchRule purePackagesCreateNoRandomSource() {
        return noClasses()
                .that()
                .resideInAnyPackage(under(PURE.stream()))
                .should()
                .accessTargetWhere(access("create a random source", CoreRules::isRandom))
                .allowEmptyShould(true);
    }

    ArchRule purePackagesReadNoClock() {
        return noClasses()
                .that()
                .resideInAnyPackage(under(PURE.stream()))
                .should()
                .accessTargetWhere(access("read a clock", CoreRules::isClock))
                .allowEmptyShould(true);
    }

    ArchRule onlyNodeAssemblyReadsClock() {
        return noClasses()
                .that(describe(
                        "are not NodeAssembly",
                        (JavaClass type) -> !outermost(type).getSimpleName().equals("NodeAssembly")))
                .should()
                .accessTargetWhere(access("read a clock", CoreRules::isClock))
                .allowEmptyShould(true);
    }

    Stream<ArchRule> all() {
        return Stream.concat(
                Stream.of(
                                layersUseOnlyListedPackages(),
                                machinePackagesUseOnlyEarlierOnes(),
                                partsOfPackagesUseOnlyEarlierOnes())
                        .flatMap(rules -> rules),
                Stream.of(
                        rulesThatReadRecordsHaveNoSideEffects(),
                        sharedStateOfMachineIsPrivate(),
                        everyPackageHasLayer(),
                        packagesHaveNoCycles(),
                        onlyAlertsUseTheHold(),
                        producersOfProblemsDoNotMute(),
                        onlyAlertsAndChangesOfStateAreEvents(),
                        onlyNetworkUsesJGroups(),
                        onlyDatabaseUsesJpa(),
                        purePackagesHaveNoSideEffects(),
                        purePackagesUseOnlyPurePackages(),
                        purePackagesCreateNoRandomSource(),
                        purePackagesReadNoClock(),
                        onlyNodeAssemblyReadsClock()));
    }

    private String[] under(Stream<String> packages) {
        return packages.map(name -> root + "." + name + "..").toArray(String[]::new);
    }

    private static boolean hasSideEffects(JavaClass type) {
        String home = type.getPackageName();
        if (type.getName().startsWith("java.util.concurrent.ConcurrentSkipList")) {
            return false; // concurrent collections are allowed: they start no threads and do not block
        }
        return SIDE_EFFECTS.contains(type.getName())
                || Stream.of(
                                "java.io",
                                "java.net",
                                "java.nio.file",
                                "java.nio.channels",
                                "java.util.concurrent",
                                "java.util.logging",
                                "org.slf4j")
                        .anyMatch(banned -> home.equals(banned) || home.startsWith(banned + "."));
    }

    private static boolean isClock(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        if (owner.isEquivalentTo(System.class)) {
            return name.equals("nanoTime") || name.equals("currentTimeMillis");
        }
        if (owner.isEquivalentTo(java.util.Date.class)) {
            return name.equals(JavaConstructor.CONSTRUCTOR_NAME) && takesNoSource(access);
        }
        return owner.getPackageName().equals("java.time")
                && (name.startsWith("system")
                        || name.startsWith("tick")
                        || (name.equals("now") && takesNoSource(access)));
    }

    /** {@code Instant.now(clock)} is allowed, because the caller provides the clock. */
    private static boolean takesNoSource(JavaAccess<?> access) {
        return access.getTarget() instanceof CodeUnitCallTarget target
                && target.getRawParameterTypes().stream()
                        .allMatch(type -> type.getName().equals("java.time.ZoneId"));
    }

    /** Random numbers, and sets whose iteration order differs between JVMs. */
    private static boolean isRandom(JavaAccess<?> access) {
        JavaClass owner = access.getTargetOwner();
        String name = access.getName();
        boolean isConstructor = name.equals(JavaConstructor.CONSTRUCTOR_NAME);
        return (isConstructor && owner.isAssignableTo(Random.class))
                || (isConstructor && owner.getName().equals("java.util.SplittableRandom"))
                || (owner.isEquivalentTo(Math.class) && name.equals("random"))
                || (owner.isEquivalentTo(UUID.class) && name.equals("randomUUID"))
                || (owner.isEquivalentTo(RandomGenerator.class) && (name.equals("of") || name.equals("getDefault")))
                || owner.getName().equals("java.util.random.RandomGeneratorFactory")
                || (owner.isEquivalentTo(Set.class) && name.equals("copyOf"))
                || (owner.isEquivalentTo(Collectors.class) && name.equals("toUnmodifiableSet"));
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(CoreRules::outermost).orElse(type);
    }

    private static DescribedPredicate<JavaAccess<?>> access(
            String description, java.util.function.Predicate<JavaAccess<?>> test) {
        return describe(description, test);
    }

    private static SliceAssignment onePerPackage() {
        return new SliceAssignment() {
            @Override
            public String getDescription() {
                return "packages";
            }

            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().startsWith("io.arewealive")
                        ? SliceIdentifier.of(type.getPackageName())
                        : SliceIdentifier.ignore();
            }
        };
    }
}
