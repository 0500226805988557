package io.upm.testkit.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Skips scenarios that don't apply, provides the {@link ScenarioRun}, and prints the progress. */
final class ScenarioExtension
    implements ExecutionCondition, ParameterResolver, BeforeEachCallback, AfterEachCallback {
  private static final ExtensionContext.Namespace STORE =
      ExtensionContext.Namespace.create(ScenarioExtension.class);

  private long startNanos;

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    // Parsed for the class too, so that a wrong selection fails once.
    List<String> selected = ScenarioCatalog.select(System.getProperty("upm.scenarios", ""));
    Optional<Scenario> scenario = scenario(context);
    if (scenario.filter(one -> !selected.contains(one.id())).isPresent()) {
      return ConditionEvaluationResult.disabled("upm.scenarios doesn't select it.");
    }
    Optional<String> reason = scenario.flatMap(one -> Prerequisite.skipReason(one, suite(context)));
    reason.ifPresent(text -> print(context, "doesn't apply. " + text));
    return reason
        .map(ConditionEvaluationResult::disabled)
        .orElse(ConditionEvaluationResult.enabled("It applies."));
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ScenarioRun.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return run(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    startNanos = System.nanoTime();
    scenario(context)
        .ifPresent(one -> print(context, "starts: a user %s.".formatted(one.action())));
  }

  @Override
  public void afterEach(ExtensionContext context) {
    long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    Optional<Throwable> failure = context.getExecutionException();
    if (failure.isPresent()) {
      print(
          context,
          "FAILED after %d s: %s%n%s"
              .formatted(seconds, failure.get(), run(context).describeSets()));
      run(context).deleteAllSets();
    } else {
      print(context, "passed in %d s.".formatted(seconds));
      run(context).deleteExtraSets();
    }
  }

  /** JUnit closes the run with the class's store. */
  private static ScenarioRun run(ExtensionContext context) {
    return context
        .getParent()
        .orElseThrow()
        .getStore(STORE)
        .computeIfAbsent(
            ScenarioRun.class, _ -> new ScenarioRun(suite(context)), ScenarioRun.class);
  }

  private static Optional<Scenario> scenario(ExtensionContext context) {
    return context.getTestMethod().map(method -> method.getAnnotation(Scenario.class));
  }

  private static ScenarioSuite suite(ExtensionContext context) {
    return (ScenarioSuite) context.getRequiredTestInstance();
  }

  private static void print(ExtensionContext context, String text) {
    System.out.printf(
        "%s scenario %s %s%n",
        suite(context).displayName(),
        scenario(context).map(Scenario::id).orElse(context.getDisplayName()),
        text);
  }
}
