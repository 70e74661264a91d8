package io.kubegraft.story;

import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;

/// Gives a {@link Story} the lab, keeps the logs of a failure, and with `-Dkubegraft.record=FILE`
/// adds its result to those {@link StoryResults}. Where the machine can't host a lab, stories are
/// skipped with the reasons; with `KUBEGRAFT_LAB=required` they fail.
final class OnLab
    implements ExecutionCondition,
        ParameterResolver,
        BeforeAllCallback,
        BeforeEachCallback,
        AfterAllCallback,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler,
        TestWatcher {
  private static final ExtensionContext.Namespace OURS =
      ExtensionContext.Namespace.create(OnLab.class);

  /// Lists the stories that lack what they need, so `./test` does not report a pass.
  private static final Path NOT_RUN = Path.of("target/failsafe-reports/not-run");

  /// Read once: later commits are not what was built.
  private static final Optional<String> COMMIT = Checkout.CURRENT.commit();

  // JUnit makes one of these for each class.
  private Instant started = Instant.EPOCH;
  private Instant testStarted = Instant.EPOCH;
  private boolean failed;
  private long testsPassed;

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    for (Story.Need need : context.getRequiredTestClass().getAnnotation(Story.class).needs()) {
      if (!need.isMet()) {
        String reason = name(context) + " needs " + need.description;
        System.out.println("Not run: " + reason);
        LocalProgram.append(NOT_RUN, reason + "\n");
        return disabled(reason);
      }
    }
    return failed && isOrdered(context)
        ? disabled("it builds on a test that has failed")
        : enabled("");
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Lab.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return held(context).lab();
  }

  /// The root's store is closed after the last test of all classes, and the lab with it.
  private static Held held(ExtensionContext context) {
    return context.getRoot().getStore(OURS).computeIfAbsent("lab", _ -> Held.open(), Held.class);
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    held(context).lab();
    started = Instant.now();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    testStarted = Instant.now();
  }

  /// Maven reports only when a whole story ends, which can take half an hour.
  private void print(String result, ExtensionContext context) {
    System.out.printf(
        "%s in %d s: %s.%s%n",
        result,
        Duration.between(testStarted, Instant.now()).toSeconds(),
        name(context),
        context.getRequiredTestMethod().getName());
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withLogs(context, failure);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withLogs(context, failure);
  }

  private Throwable withLogs(ExtensionContext context, Throwable failure) {
    failed = true;
    Path folder =
        Path.of(
            "target/stories/failed",
            name(context) + context.getTestMethod().map(it -> "." + it.getName()).orElse(""));
    try {
      FailureLogs.keep(folder, failure, held(context).lab().states());
      System.out.println("Run folders and the hosts' logs: " + folder);
    } catch (RuntimeException | AssertionError e) {
      failure.addSuppressed(e);
    }
    return failure;
  }

  @Override
  public void testSuccessful(ExtensionContext context) {
    print("passed", context);
    if (context.getRequiredTestMethod().isAnnotationPresent(Test.class)) {
      testsPassed++;
    }
    if (!isOrdered(context)) {
      held(context).lab().endStory(false);
    }
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    print("FAILED", context);
    failed = true;
    held(context).lab().endStory(true);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    held(context).there().ifPresent(lab -> lab.endStory(failed));
    long tests =
        AnnotationSupport.findAnnotatedMethods(
                context.getRequiredTestClass(), Test.class, HierarchyTraversalMode.TOP_DOWN)
            .size();
    boolean passed = !failed && context.getExecutionException().isEmpty();
    String addons = held(context).there().map(Lab::takeAddonOrigin).orElse("");
    String results = System.getProperty("kubegraft.record");
    // A run of only some of the tests can show a failure, but not a pass.
    if (results != null && held(context).there().isPresent() && (!passed || testsPassed == tests)) {
      record(Path.of(results), name(context), passed, addons);
    }
  }

  private void record(Path results, String story, boolean passed, String addons) {
    if (COMMIT.isEmpty()
        || !Checkout.CURRENT.changesSince(COMMIT.get()).equals(Optional.of(List.of()))) {
      System.out.println(
          "The result of " + story + " is not recorded: the sources are not those of one commit.");
      return;
    }
    Instant now = Instant.now();
    new StoryResults(Checkout.CURRENT, results)
        .add(
            new StoryResults.Result(
                story,
                passed,
                Checkout.CURRENT.version(),
                COMMIT.get(),
                Duration.between(started, now).toSeconds(),
                now.truncatedTo(ChronoUnit.SECONDS),
                addons));
  }

  /// Its tests are the chapters of one story.
  private static boolean isOrdered(ExtensionContext context) {
    return context.getRequiredTestClass().isAnnotationPresent(TestMethodOrder.class);
  }

  private static String name(ExtensionContext context) {
    return context.getRequiredTestClass().getSimpleName();
  }

  private record Held(String reasons, Optional<Lab> there) implements AutoCloseable {
    static Held open() {
      String reasons = Lab.reasonsAgainst();
      return new Held(reasons, reasons.isEmpty() ? Optional.of(new Lab()) : Optional.empty());
    }

    Lab lab() {
      if (there.isEmpty() && "required".equals(System.getenv("KUBEGRAFT_LAB"))) {
        throw new AssertionError("KUBEGRAFT_LAB=required, and " + reasons);
      }
      assumeTrue(there.isPresent(), reasons);
      return there.orElseThrow();
    }

    @Override
    public void close() {
      there.ifPresent(Lab::leave);
    }
  }
}
