package dev.rota.coordinator;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.rota.contract.text.Labelled;
import dev.rota.coordinator.ledger.WithCoordinatorState;
import dev.rota.coordinator.rollout.state.WithRolloutState;
import dev.rota.coordinator.runtime.Coordinator;
import dev.rota.coordinator.service.OperatorWiring;
import dev.rota.input.EncodedText;
import dev.rota.internal.CopyFacts;
import dev.rota.internal.Markup;
import dev.rota.internal.ReplacedFacts;
import dev.rota.internal.release.ImageNames;
import dev.rota.internal.release.ImageTag;
import dev.rota.net.HttpCall;
import dev.rota.option.PlanOption;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.Timer;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Who may use what. Think about the layering of the whole before changing a rule here. */
@AnalyzeClasses(packages = "dev.rota.coordinator", importOptions = DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String[] CORE = {
        "dev.rota.coordinator.domain..",
        "dev.rota.coordinator.plan..",
        "dev.rota.coordinator.rollout..",
        "dev.rota.coordinator.ledger..",
        "dev.rota.coordinator.history..",
        "dev.rota.coordinator.explain..",
        "dev.rota.coordinator.notification..",
        "dev.rota.coordinator.script..",
        "dev.rota.coordinator.calendar",
        "dev.rota.coordinator.notes.."
    };

    private static final DescribedPredicate<JavaClass> STATE =
            assignableTo(WithRolloutState.class).or(assignableTo(WithCoordinatorState.class));
    private static final String NOTES = "dev.rota.coordinator.notes..";
    private static final String CALENDAR = "dev.rota.coordinator.calendar";
    private static final String[] PARSING = {
        "java.nio",
        "java.nio.charset",
        "org.commonmark..",
        "org.jsoup.nodes",
        "org.jsoup.parser",
        "org.jsoup.select",
        "dev.rota.notefile"
    };

    /** Anything new in the core must be argued for here: every member must come to the same state from the same entries. */
    @ArchTest
    static final ArchRule theCoreIsPure = classes()
            .that()
            .resideInAnyPackage(CORE)
            .should()
            .onlyDependOnClassesThat(resideInAnyPackage(CORE)
                    .or(resideInAnyPackage(
                            "dev.rota.contract.action",
                            "dev.rota.contract.artifact",
                            "dev.rota.contract.protocol",
                            "dev.rota.contract.recipe",
                            "dev.rota.contract.template",
                            "dev.rota.contract.text",
                            "dev.rota.contract.version",
                            "dev.rota.internal.census",
                            "java.lang",
                            "java.lang.invoke",
                            "java.lang.runtime",
                            "java.util",
                            "java.util.function",
                            "java.util.stream",
                            "java.time",
                            "org.pcollections",
                            "org.immutables.value",
                            "com.google.common.collect",
                            "org.jspecify.annotations"))
                    .or(belongToAnyOf(
                            ReplacedFacts.class,
                            CopyFacts.class,
                            ImageNames.class,
                            ImageTag.class,
                            PlanOption.class,
                            Markup.class))
                    .or(belongToAnyOf(EncodedText.class, Labelled.class))
                    .or(resideInAnyPackage(PARSING))
                    .or(resideInAPackage("org.dmfs..")));

    /** Only the reader of notes decodes and parses, and it does nothing else: no file, no pattern that could run away. */
    @ArchTest
    static final ArchRule onlyNotesParse = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .and()
            .resideOutsideOfPackage(NOTES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(PARSING);

    @ArchTest
    static final ArchRule onlyNotesKnowMarkup = noClasses()
            .that()
            .resideOutsideOfPackage(NOTES)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.commonmark..", "org.jsoup..");

    /**
     * What a rule of recurrence means is a library's business, and that library is one package's. What the package finds depends on the
     * rules of time zones, which may differ between members: the state machine must not ask it.
     */
    @ArchTest
    static final ArchRule onlyWindowsRecur = noClasses()
            .that()
            .resideOutsideOfPackage(CALENDAR)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.dmfs..");

    /** These parts of ical4j register zones for the whole JVM, can download them, or change its global settings. */
    @ArchTest
    static final ArchRule ical4jKeepsNoGlobalState = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("net\\.fortuna\\..*(CalendarBuilder|DefaultContentHandler|Zone|CompatibilityHints).*");

    @ArchTest
    static final ArchRule theStateDependsOnNoZone = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .and()
            .resideOutsideOfPackage(CALENDAR)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(CALENDAR)
            .orShould()
            .dependOnClassesThat(assignableTo(ZoneId.class));

    /** The recipe is a value; loading one reads files. */
    @ArchTest
    static final ArchRule theCoreLoadsNoRecipes = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .should()
            .dependOnClassesThat()
            .haveNameMatching("dev\\.rota\\.contract\\.loader\\.(Recipes|RecipeLoader)");

    @ArchTest
    static final ArchRule theCoreHasNoClockAndNoChance = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .should()
            .callMethod(Instant.class, "now")
            .orShould()
            .callMethod(LocalDate.class, "now")
            .orShould()
            .callMethod(LocalDateTime.class, "now")
            .orShould()
            .callMethod(UUID.class, "randomUUID")
            .orShould()
            .callMethod(Math.class, "random")
            .orShould()
            .callMethod(Locale.class, "getDefault")
            .orShould()
            .dependOnClassesThat(assignableTo(Random.class)
                    .or(assignableTo(Clock.class))
                    .or(assignableTo(Timer.class))
                    .or(assignableTo(System.class)));

    @ArchTest
    static final ArchRule theCoreHasNoThreadsAndNoProcesses = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .should()
            .dependOnClassesThat(assignableTo(Thread.class)
                    .or(assignableTo(Process.class))
                    .or(assignableTo(ProcessBuilder.class))
                    .or(assignableTo(ThreadLocal.class)));

    /** Their order of iteration is nobody's promise, and the state is the same on every member. */
    @ArchTest
    static final ArchRule theCoreHasNoUnorderedCollections = noClasses()
            .that()
            .resideInAnyPackage(CORE)
            .should()
            .dependOnClassesThat(assignableTo(HashMap.class).or(assignableTo(HashSet.class)));

    @ArchTest
    static final ArchRule onlyTheJournalKnowsJGroups = noClasses()
            .that()
            .resideOutsideOfPackage("..coordinator.journal..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.jgroups..");

    /**
     * What the library (1.1.4.Final) gets wrong: reads that commit what no majority has, requests to the leader that are never answered and
     * unpack Java objects, its own logs, a failure detector that listens without TLS.
     */
    @ArchTest
    static final ArchRule nobodyUsesWhatTheLibraryGetsWrong = noClasses()
            .that()
            .resideInAPackage("..coordinator.journal..")
            .should()
            .dependOnClassesThat(assignableTo("org.jgroups.raft.RaftHandle")
                    .or(assignableTo("org.jgroups.protocols.raft.REDIRECT"))
                    .or(assignableTo("org.jgroups.protocols.raft.CLIENT"))
                    .or(assignableTo("org.jgroups.protocols.raft.FileBasedLog"))
                    .or(assignableTo("org.jgroups.protocols.raft.InMemoryLog"))
                    .or(assignableTo("org.jgroups.protocols.raft.Leader"))
                    .or(assignableTo("org.jgroups.protocols.raft.Follower"))
                    .or(assignableTo("org.jgroups.protocols.FD_SOCK"))
                    .or(assignableTo("org.jgroups.protocols.FD_SOCK2"))
                    .or(assignableTo("org.jgroups.ObjectMessage")))
            .orShould()
            .callMethodWhere(target(nameMatching("get|getAsync|set|setAsync|sendCommitsImmediately"))
                    .and(target(owner(assignableTo("org.jgroups.raft.Settable")))));

    @ArchTest
    static final ArchRule onlyHttpAdaptersUseJetty = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "..coordinator.http..", "..coordinator.web..", "..coordinator.metrics..", "..coordinator.app..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.eclipse.jetty..");

    /** The server is wired in {@code app}. */
    @ArchTest
    static final ArchRule onlyTheTransportUsesGrpc = noClasses()
            .that()
            .resideOutsideOfPackages("..coordinator.grpc..", "..coordinator.app..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.grpc..");

    /**
     * The coordinator runs commands of its own configuration, to ask whether the next node may go, and for nothing else: none that came
     * over the wire, none of a recipe. It also runs Rota's own programs, to set a host up and to copy its backup.
     */
    @ArchTest
    static final ArchRule onlyChecksRunCommands = noClasses()
            .that()
            .resideOutsideOfPackage("..coordinator.check..")
            .and()
            .doNotHaveFullyQualifiedName("dev.rota.coordinator.app.LocalSetup")
            .and()
            .doNotHaveFullyQualifiedName("dev.rota.coordinator.app.recovery.OwnCopies")
            .should()
            .dependOnClassesThat(assignableTo(ProcessBuilder.class).or(assignableTo(Process.class)))
            .orShould()
            .callMethodWhere(target(nameMatching("exec")).and(target(owner(assignableTo(Runtime.class)))));

    @ArchTest
    static final ArchRule onlyChecksAndSignInSendRequests = noClasses()
            .that()
            .resideOutsideOfPackages("..coordinator.check..", "..coordinator.web.oidc..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(HttpCall.class);

    @ArchTest
    static final ArchRule thereIsOneHttpClient =
            noClasses().should().dependOnClassesThat().resideInAPackage("java.net.http..");

    /** A path may pass through {@code port} and {@code grpc} as a value; {@code logs} keeps what steps have printed. */
    @ArchTest
    static final ArchRule onlyTheKeepersOfFilesTouchThem = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "..coordinator.artifact..",
                    "..coordinator.journal..",
                    "..coordinator.config..",
                    "..coordinator.security..",
                    "..coordinator.logs..",
                    "..coordinator.check..",
                    "..coordinator.app..")
            .should()
            .dependOnClassesThat(assignableTo(Files.class)
                    .or(resideInAPackage("dev.rota.file"))
                    .or(resideInAnyPackage("java.nio.channels"))
                    .or(assignableTo(java.io.File.class)));

    @ArchTest
    static final ArchRule layers = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("core")
            .definedBy(CORE)
            .layer("codec")
            .definedBy("..coordinator.codec..", "..coordinator.calendar.ics..")
            .layer("port")
            .definedBy("..coordinator.port..")
            .layer("runtime")
            .definedBy("..coordinator.runtime..")
            .layer("service")
            .definedBy("..coordinator.service..")
            .layer("security")
            .definedBy("..coordinator.security..")
            .layer("adapters")
            .definedBy(
                    "..coordinator.journal..",
                    "..coordinator.grpc..",
                    "..coordinator.artifact..",
                    "..coordinator.config..",
                    "..coordinator.check..",
                    "..coordinator.logs..",
                    "..coordinator.http..",
                    "..coordinator.web..",
                    "..coordinator.metrics..")
            .layer("app")
            .definedBy("..coordinator.app..")
            .whereLayer("app")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("adapters")
            .mayOnlyBeAccessedByLayers("app")
            .whereLayer("service")
            .mayOnlyBeAccessedByLayers("adapters", "app")
            .whereLayer("security")
            .mayOnlyBeAccessedByLayers("service", "adapters", "app")
            .whereLayer("runtime")
            .mayOnlyBeAccessedByLayers("service", "adapters", "app")
            .whereLayer("port")
            .mayOnlyBeAccessedByLayers("runtime", "service", "security", "adapters", "app")
            .whereLayer("codec")
            .mayOnlyBeAccessedByLayers("port", "runtime", "service", "adapters", "app");

    /** Every package is a slice of its own, parents included. */
    @ArchTest
    static final ArchRule packagesDependInOneDirection =
            slices().matching("dev.rota.(**)").should().beFreeOfCycles();

    @ArchTest
    static void packagesHaveAtMost25Classes(JavaClasses classes) {
        Set<String> generated = classes.stream()
                .filter(c -> c.isRecord()
                        && c.getRawInterfaces().stream()
                                .anyMatch(i -> i.getSimpleName().equals("With" + c.getSimpleName())))
                .flatMap(c -> Stream.of(c.getName() + "Builder", c.getPackageName() + ".With" + c.getSimpleName()))
                .collect(Collectors.toSet());
        Map<String, Long> sizes = classes.stream()
                .filter(c -> !generated.contains(c.getName()))
                .filter(c -> c.isTopLevelClass() && !c.getSimpleName().equals("package-info"))
                .collect(groupingBy(JavaClass::getPackageName, counting()));

        assertThat(sizes)
                .isNotEmpty()
                .allSatisfy((name, size) -> assertThat(size).as(name).isLessThanOrEqualTo(25));
    }

    /** These methods are public only because the engine and the state are separate packages. They bypass the safety rules. */
    @ArchTest
    static final ArchRule onlyTheEngineLedgerAndCodecsChangeState = methods()
            .that()
            .areDeclaredInClassesThat(STATE)
            .and()
            .haveRawReturnType(STATE)
            .and()
            .areNotStatic()
            .should()
            .onlyBeCalled()
            .byClassesThat(
                    resideInAnyPackage("..coordinator.rollout..", "..coordinator.ledger..", "..coordinator.codec.."));

    @ArchTest
    static final ArchRule onlyWiringDependsOnCoordinator = noClasses()
            .that()
            .resideOutsideOfPackage("..coordinator.app")
            .and()
            .doNotBelongToAnyOf(Coordinator.class, OperatorWiring.class)
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Coordinator.class);

    @ArchTest
    static final ArchRule theServiceLayerIsIndependentOfGrpc = noClasses()
            .that()
            .resideInAPackage("..coordinator.service..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.grpc..", "..coordinator.grpc..");
}
