package io.kubegraft.story;

import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.disabled;
import static org.junit.jupiter.api.extension.ConditionEvaluationResult.enabled;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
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

/// Runs a {@link Story} if it is selected, hands it the lab, and keeps the logs of a failure. Where
/// the machine can host no lab, stories are skipped with the reasons; with `KUBEGRAFT_LAB=required`
/// that is a failure.
///
/// `-Dit.test=NAME` runs a story in any case, `-Dkubegraft.stories=all` all of them, and
/// `-Dkubegraft.stories=rest` all that have not {@link Passed}.
final class OnLab
    implements ExecutionCondition,
        ParameterResolver,
        BeforeAllCallback,
        AfterAllCallback,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler,
        TestWatcher {
  private static final ExtensionContext.Namespace OURS =
      ExtensionContext.Namespace.create(OnLab.class);
  private static final Passed PASSED = new Passed(LocalProgram.CHECKOUT);

  // JUnit makes one of these for each class.
  private String digest = "";
  private boolean failed;
  private long testsPassed;

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    if (context.getTestMethod().isPresent()) {
      return failed && isOrdered(context)
          ? disabled("it builds on a test that has failed")
          : enabled("");
    }
    String asked =
        System.getProperty("kubegraft.stories", System.getProperty("it.test") == null ? "" : "all");
    return switch (asked) {
      case "all" -> enabled("");
      case "rest" ->
          PASSED.has(name(context)) ? disabled("it has passed with these files") : enabled("");
      case "" ->
          selection(context).chosen().contains(name(context))
              ? enabled("")
              : disabled("not selected for this commit; ./test --all runs it");
      default ->
          throw new IllegalArgumentException("-Dkubegraft.stories is all or rest, not " + asked);
    };
  }

  private static Selection selection(ExtensionContext context) {
    return context
        .getRoot()
        .getStore(OURS)
        .computeIfAbsent(
            "selection",
            _ -> {
              Selection selection =
                  Selection.of(Selection.stories(), Commit.in(LocalProgram.CHECKOUT));
              System.out.printf(
                  "Stories of this commit: %s%nConcerned too, and left to ./test --all: %s%n",
                  selection.chosen(), selection.left());
              return selection;
            },
            Selection.class);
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
    digest = PASSED.digest(name(context));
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
    if (context.getRequiredTestMethod().isAnnotationPresent(Test.class)) {
      testsPassed++;
    }
    if (!isOrdered(context)) {
      held(context).lab().endStory(false);
    }
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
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
    if (!failed && context.getExecutionException().isEmpty() && testsPassed == tests) {
      PASSED.add(name(context), digest);
    }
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
