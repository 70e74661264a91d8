package io.kubegraft;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.NO_CLASSES_SHOULD_USE_FIELD_INJECTION;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.kubegraft.plan.step.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/// The house as docs/development/architecture.md draws it: who may know whom, and who may do what.
class HouseTest {
  private static final String HOUSE = "io.kubegraft.";
  private static final JavaClasses PROGRAM =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("io.kubegraft");

  /// Each package and those that it may use.
  static final Map<String, Set<String>> ARROWS =
      Map.ofEntries(
          entry("problem", Set.of()),
          entry("inventory", Set.of("problem")),
          entry("cluster", Set.of("problem")),
          entry("manual", Set.of()),
          entry("backup", Set.of("problem", "cluster")),
          entry("time", Set.of()),
          entry(
              "operation",
              Set.of(
                  "settings",
                  "layout",
                  "backup",
                  "problem",
                  "time",
                  "inventory",
                  "cluster",
                  "plan",
                  "diagram",
                  "release",
                  "remote",
                  "observe",
                  "graft",
                  "run",
                  "view",
                  "session")),
          entry("release", Set.of("problem")),
          entry("remote", Set.of("time", "problem")),
          entry("layout", Set.of("inventory", "cluster", "release")),
          entry("settings", Set.of("inventory", "cluster", "layout")),
          entry("plan", Set.of("settings", "problem", "inventory", "cluster", "release", "layout")),
          entry("diagram", Set.of("problem", "inventory", "cluster", "plan")),
          entry("observe", Set.of("time", "problem", "remote", "cluster", "release")),
          entry(
              "graft",
              Set.of(
                  "settings",
                  "layout",
                  "backup",
                  "time",
                  "problem",
                  "remote",
                  "observe",
                  "cluster",
                  "plan",
                  "release")),
          entry(
              "run",
              Set.of(
                  "time",
                  "problem",
                  "graft",
                  "plan",
                  "cluster",
                  "inventory",
                  "observe",
                  "release",
                  "remote")),
          entry("view", Set.of("problem", "run", "plan", "cluster", "diagram")),
          entry("report", Set.of("problem", "run", "plan", "cluster", "diagram", "view")),
          entry("web", Set.of("run", "report")),
          entry(
              "session",
              Set.of(
                  "settings",
                  "backup",
                  "time",
                  "problem",
                  "inventory",
                  "cluster",
                  "plan",
                  "diagram",
                  "release",
                  "remote",
                  "observe",
                  "graft",
                  "run",
                  "view",
                  "report",
                  "web")),
          entry(
              "cli",
              Set.of(
                  "layout",
                  "backup",
                  "time",
                  "problem",
                  "inventory",
                  "cluster",
                  "manual",
                  "plan",
                  "diagram",
                  "release",
                  "remote",
                  "observe",
                  "graft",
                  "run",
                  "view",
                  "report",
                  "web",
                  "session",
                  "operation")));

  static final List<String> PACKAGES = ARROWS.keySet().stream().sorted().toList();

  private static final Set<String> OF_PLANNERS =
      Set.of(
          "plan",
          "plan.host",
          "plan.step",
          "plan.role",
          "plan.node",
          "plan.controlplane",
          "plan.etcd");

  /// Each subpackage, and those of its own package that it may use.
  static final Map<String, Set<String>> WINGS =
      Map.ofEntries(
          entry("cluster.value", Set.of()),
          entry("cluster.certificates", Set.of()),
          entry("cluster.upgrade", Set.of()),
          entry("cluster.checks", Set.of()),
          entry("cluster.backup", Set.of("cluster.value")),
          entry("cluster.controlplane", Set.of("cluster.value")),
          entry("cluster.host", Set.of("cluster.certificates")),
          entry("cluster.node", Set.of("cluster.value", "cluster.host")),
          entry("cluster.etcd", Set.of("cluster.value", "cluster.node")),
          entry("cluster.rolling", Set.of("cluster.value", "cluster.node")),
          entry("plan.host", Set.of()),
          entry("plan.step", Set.of("plan.host")),
          entry("plan.role", Set.of("plan.host", "plan.step")),
          entry("plan.node", Set.of("plan.host", "plan.step", "plan.role")),
          entry("plan.controlplane", Set.of("plan.host", "plan.step", "plan.role")),
          entry("plan.etcd", Set.of("plan.host", "plan.step", "plan.role")),
          entry("plan.grow", OF_PLANNERS),
          entry("plan.remove", OF_PLANNERS),
          entry("plan.stage", OF_PLANNERS),
          entry("operation.stage", Set.of()),
          entry("plan.endpoint", OF_PLANNERS),
          entry("plan.certificates", OF_PLANNERS),
          entry("plan.upgrade", OF_PLANNERS),
          entry("plan.recovery", OF_PLANNERS),
          entry(
              "plan.backup",
              Stream.concat(OF_PLANNERS.stream(), Stream.of("plan.rolling"))
                  .collect(Collectors.toSet())),
          entry("plan.store", OF_PLANNERS),
          entry("plan.reset", OF_PLANNERS),
          entry("plan.settings", Set.of("plan", "plan.step", "plan.role")),
          entry(
              "plan.reconfigure",
              Stream.concat(OF_PLANNERS.stream(), Stream.of("plan.settings", "plan.rolling"))
                  .collect(Collectors.toSet())),
          entry("operation.reconfigure", Set.of()),
          entry("graft.reconfigure", Set.of("graft.step", "graft.controlplane", "graft.etcd")),
          entry("operation.reset", Set.of("operation.certificates")),
          entry("plan.reboot", OF_PLANNERS),
          entry("operation.backup", Set.of("operation.certificates")),
          entry("operation.defrag", Set.of("operation.certificates")),
          entry("operation.reboot", Set.of()),
          entry("graft.reboot", Set.of("graft.step")),
          entry(
              "plan.replace",
              Stream.concat(OF_PLANNERS.stream(), Stream.of("plan.grow", "plan.remove"))
                  .collect(Collectors.toSet())),
          entry("operation.grow", Set.of("operation.fetch")),
          entry(
              "plan.create",
              Stream.concat(OF_PLANNERS.stream(), Stream.of("plan.backup", "plan.upgrade"))
                  .collect(Collectors.toSet())),
          entry(
              "operation.create",
              Set.of("operation.certificates", "operation.fetch", "operation.grow")),
          entry("graft.create", Set.of("graft.step", "graft.join", "graft.node", "graft.trial")),
          entry("operation.remove", Set.of()),
          entry("operation.replace", Set.of("operation.grow", "operation.remove")),
          entry("operation.endpoint", Set.of()),
          entry("operation.certificates", Set.of()),
          entry("operation.fetch", Set.of()),
          entry("operation.upgrade", Set.of("operation.fetch")),
          entry("operation.recover", Set.of()),
          entry("operation.verify", Set.of()),
          entry("operation.check", Set.of()),
          entry("plan.trial", Set.of("plan.step")),
          entry(
              "plan.rolling",
              Set.of("plan", "plan.step", "plan.role", "plan.node", "plan.controlplane")),
          entry("graft.step", Set.of()),
          entry("graft.rolling", Set.of("graft.step")),
          entry("graft.trial", Set.of("graft.step")),
          entry("graft.checks", Set.of("graft.step", "graft.trial")),
          entry("graft.certificates", Set.of("graft.step", "graft.rolling")),
          entry("graft.copy", Set.of("graft.step")),
          entry("graft.join", Set.of("graft.step")),
          entry("graft.host", Set.of("graft.step")),
          entry("graft.image", Set.of("graft.step", "graft.copy")),
          entry(
              "graft.node",
              Set.of("graft.step", "graft.copy", "graft.join", "graft.trial", "graft.rolling")),
          entry("graft.controlplane", Set.of("graft.step", "graft.copy", "graft.join")),
          entry("graft.etcd", Set.of("graft.step", "graft.copy")),
          entry("observe.call", Set.of()),
          entry("observe.front", Set.of()),
          entry("observe.host", Set.of("observe.call", "observe.front")),
          entry("observe.api", Set.of("observe.call")),
          entry("observe.etcd", Set.of("observe.call")),
          entry("cli.login", Set.of()),
          entry("cli.option", Set.of("cli.login")),
          entry("cli.runs", Set.of("cli.option")),
          entry("cli.backup", Set.of("cli.login", "cli.option")),
          entry("cli.certificates", Set.of("cli.login", "cli.option")),
          entry("cli.host", Set.of("cli.login", "cli.option")),
          entry("cli.remove", Set.of("cli.login", "cli.option")),
          entry("cli.upgrade", Set.of("cli.login", "cli.option")),
          entry("view.text", Set.of()),
          entry("view.plan", Set.of("view.text")),
          entry("view.run", Set.of("view.text", "view.plan")),
          entry("view.cluster", Set.of("view.text", "view.plan", "view.run")));

  static final List<String> WING_NAMES = WINGS.keySet().stream().sorted().toList();

  @Test
  void everyClassLivesInAPackageOfTheHouse() {
    List<String> found =
        PROGRAM.stream().map(JavaClass::getPackageName).distinct().sorted().toList();
    assertThat(found)
        .containsExactlyElementsOf(
            Stream.concat(PACKAGES.stream(), WING_NAMES.stream())
                .filter(name -> !name.equals("operation"))
                .map(HOUSE::concat)
                .sorted()
                .toList());
  }

  @ParameterizedTest
  @FieldSource("PACKAGES")
  void aPackageUsesNoneOfOursButThoseItMay(String name) {
    String[] mayUse =
        Stream.concat(Stream.of(name), ARROWS.getOrDefault(name, Set.of()).stream())
            .map(used -> HOUSE + used + "..")
            .toArray(String[]::new);
    classes()
        .that()
        .resideInAPackage(HOUSE + name + "..")
        .should()
        .onlyDependOnClassesThat(
            resideOutsideOfPackage("io.kubegraft..").or(resideInAnyPackage(mayUse)))
        .check(PROGRAM);
  }

  @ParameterizedTest
  @FieldSource("WING_NAMES")
  void aWingUsesNoneOfItsPackageButThoseItMay(String name) {
    String[] mayUse =
        Stream.concat(Stream.of(name), WINGS.getOrDefault(name, Set.of()).stream())
            .map(HOUSE::concat)
            .toArray(String[]::new);
    classes()
        .that()
        .resideInAPackage(HOUSE + name)
        .should()
        .onlyDependOnClassesThat(
            resideOutsideOfPackage(HOUSE + name.substring(0, name.indexOf('.')) + "..")
                .or(resideInAnyPackage(mayUse)))
        .check(PROGRAM);
  }

  @Test
  void packagesGoInNoCircle() {
    slices().matching("io.kubegraft.(*)..").should().beFreeOfCycles().check(PROGRAM);
  }

  @Test
  void wingsGoInNoCircleEither() {
    slices().matching("io.kubegraft.(**)").should().beFreeOfCycles().check(PROGRAM);
  }

  /// What happens, and when, is the plan's alone.
  @Test
  void whoDoesAStepKnowsNoPlan() {
    noClasses()
        .that()
        .resideInAPackage(HOUSE + "graft..")
        .should()
        .dependOnClassesThat(resideInAnyPackage(HOUSE + "plan"))
        .check(PROGRAM);
  }

  /// Otherwise a new step would silently miss a refusal or the release of a lock.
  @Test
  void sharedCodeDecidesByEffectsAndNeverByTheTypeOfAnAction() {
    noClasses()
        .that()
        .resideInAnyPackage(
            HOUSE + "session",
            HOUSE + "run",
            HOUSE + "view..",
            HOUSE + "diagram",
            HOUSE + "plan.rolling",
            HOUSE + "graft.rolling",
            HOUSE + "graft.checks")
        .should()
        .dependOnClassesThat(
            describe(
                "a kind of action",
                (JavaClass used) ->
                    used.isAssignableTo(Action.class)
                        && !used.isEquivalentTo(Action.class)
                        && !used.isEquivalentTo(Action.Recheck.class)
                        && !used.isEquivalentTo(Action.CheckCluster.class)))
        .check(PROGRAM);
  }

  @Test
  void aSessionKnowsNoPlanner() {
    noClasses()
        .that()
        .resideInAnyPackage(HOUSE + "session", HOUSE + "run")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                WING_NAMES.stream()
                    .filter(name ->
                        name.startsWith("plan.") && WINGS.get(name).containsAll(OF_PLANNERS))
                    .map(HOUSE::concat)
                    .toArray(String[]::new)))
        .check(PROGRAM);
  }

  /// So `--timeout-factor` reaches every wait.
  @Test
  void stepsKnowNoClockButOurs() {
    noClasses()
        .that()
        .resideInAPackage(HOUSE + "graft..")
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .callMethod(Thread.class, "sleep", Duration.class)
        .orShould()
        .callMethod(Thread.class, "sleep", long.class)
        .check(PROGRAM);
  }

  @Test
  void noTestReadsTheDate() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file))
            .as("%s", file)
            .doesNotContainPattern(
                "\\b(LocalDate|LocalDateTime|Year|YearMonth)\\.now\\(|new Random\\(\\s*\\)");
      }
    }
  }

  @Test
  void aViewKnowsOfARunOnlyItsEvents() {
    noClasses()
        .that()
        .resideInAPackage(HOUSE + "view..")
        .should()
        .dependOnClassesThat(
            describe(
                "of run but Event and what is in it",
                (JavaClass used) ->
                    used.getPackageName().equals(HOUSE + "run")
                        && !used.getName().startsWith(HOUSE + "run.Event")))
        .check(PROGRAM);
  }

  @Test
  void planningDoesNoInputOrOutputAndKnowsNoClockNorChance() {
    noClasses()
        .that()
        .resideInAPackage(HOUSE + "plan..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "java.io..",
                    "java.nio..",
                    "java.net..",
                    "java.time..",
                    "java.security..",
                    "java.util.concurrent..",
                    "java.util.random..",
                    "javax..",
                    "io.fabric8..",
                    "org.apache.sshd..")
                .or(
                    oneOf(
                        Thread.class,
                        Process.class,
                        ProcessBuilder.class,
                        ProcessHandle.class,
                        Runtime.class,
                        System.class,
                        java.util.Date.class,
                        java.util.Random.class,
                        java.util.Timer.class,
                        java.util.UUID.class))
                .and(
                    DescribedPredicate.not(
                        oneOf(
                            // Charsets are names, and an address that is written out needs no net.
                            java.nio.charset.Charset.class,
                            java.nio.charset.StandardCharsets.class,
                            java.net.InetAddress.class))))
        .check(PROGRAM);
  }

  @Test
  void drawingAsksNobodyAndKnowsNoClock() {
    noClasses()
        .that()
        .resideInAPackage(HOUSE + "diagram..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage("java.nio.file..", "java.net.http..", "java.time..")
                .or(oneOf(java.net.Socket.class, java.io.File.class, ProcessBuilder.class)))
        .check(PROGRAM);
  }

  /// A Java without its desktop module draws everything but PNG.
  @Test
  void onlyThePainterNeedsJavasDesktopModule() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(HOUSE + "diagram.Painter")
        .should()
        .dependOnClassesThat(resideInAnyPackage("java.awt..", "javax.imageio..", "javax.swing.."))
        .check(PROGRAM);
  }

  @Test
  void planningAsksNoNameServer() {
    Set<String> harmless = Set.of("ofLiteral", "getAddress", "getHostAddress", "equals");
    noClasses()
        .that()
        .resideInAnyPackage(HOUSE + "plan..", HOUSE + "inventory..", HOUSE + "cluster..")
        .should()
        .accessTargetWhere(
            describe(
                "anything of InetAddress but " + harmless,
                (JavaAccess<?> access) ->
                    access.getTargetOwner().isEquivalentTo(java.net.InetAddress.class)
                        && !harmless.contains(access.getName())))
        .check(PROGRAM);
  }

  @Test
  void whatIsNeededIsGivenNotInjected() {
    NO_CLASSES_SHOULD_USE_FIELD_INJECTION.check(PROGRAM);
  }

  @Test
  void nobodyEndsTheProgramButItsDoor() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(HOUSE + "cli.Main")
        .should()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "halt", int.class)
        .check(PROGRAM);
  }

  @Test
  void onlyCommandsOperationsSessionsAndViewsPrint() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            HOUSE + "cli..", HOUSE + "operation..", HOUSE + "session", HOUSE + "view..")
        .should()
        .accessField(System.class, "out")
        .orShould()
        .accessField(System.class, "err")
        .orShould()
        .callMethod(Throwable.class, "printStackTrace")
        .check(PROGRAM);
  }

  private static DescribedPredicate<JavaClass> oneOf(Class<?>... types) {
    return describe(
        Stream.of(types).map(Class::getSimpleName).collect(Collectors.joining(", ")),
        found -> Stream.of(types).anyMatch(found::isEquivalentTo));
  }
}
