package io.upm.testkit.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.testkit.DataSafety;
import io.upm.testkit.DataSafetyError;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.assertj.core.api.Assertions;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Starts a second operation during a first, step after step, while a client writes.
 *
 * <p>Both operations of a step must end, and the set must become healthy with every acknowledged
 * write. An operation may be refused, or fail because of the other. It must then succeed alone, at
 * the latest after the command that its refusal advises. The newest backup is restored after every
 * few steps, and at the end. Each {@link Bystander} must be unharmed after each step.
 */
final class OverlapWalk {
  static final EngineAdapter.Bystanders NO_BYSTANDERS =
      new EngineAdapter.Bystanders(Map.of(), List.of());

  /** How long a stopped set stays so for an operation that may be waiting for it. */
  private static final Duration STOPPED_FOR = Duration.ofSeconds(10);

  private static final int STEPS_BETWEEN_RESTORES = 10;

  private final ScenarioRun run;
  private final int units;
  private final ScenarioSet set;
  private final WalkClient client;
  private final WalkCommands commands;
  private final List<Bystander.Starter> starters;
  private final WalkBystanders bystanders;
  private final List<WalkStep> taken = new ArrayList<>();
  private final ExecutorService users =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("scenario-user").factory());

  /** The ids that every unit had before the current step. */
  private volatile Set<Long> replicated = Set.of();

  /** The ids that the newest successful backup must have. */
  private volatile Set<Long> backedUp = Set.of();

  OverlapWalk(ScenarioRun run, int units) throws IOException {
    this(run, units, NO_BYSTANDERS);
  }

  OverlapWalk(ScenarioRun run, int units, EngineAdapter.Bystanders others) throws IOException {
    this.run = run;
    this.units = units;
    set = run.defineSet("walk", units);
    starters = others.starters();
    bystanders = new WalkBystanders(run, set, this::print);
    others.parameters().forEach(set.manifest::setParameter);
    if (hasBystanders()) {
      // A retained PVC would bring its old storage class back in a later scale-out.
      set.manifest.setField("persistentVolumeClaimRetentionPolicy", Map.of("whenScaled", "Delete"));
    }
    if (run.engine.backupAction().value().isPresent()) {
      new ScenarioBackups(run, WalkCommands.BACKUP_STORE).turnOnFor(set);
    }
    set.create();
    set.verifyHealthyWithAllData();
    client = new WalkClient(run, set);
    commands = new WalkCommands(run, set, client);
  }

  /** Takes all opening steps, and then random ones until the duration is over. */
  void walkRandomly(List<WalkStep> opening, long seed, Duration duration) throws Exception {
    Instant end = Instant.now().plus(duration);
    walk(
        "The walk with UPM_WALK_SEED=" + seed,
        () -> {
          takeApplicable(opening);
          Iterator<WalkStep> steps = WalkStep.random(seed, supported()).iterator();
          while (taken.isEmpty() || Instant.now().isBefore(end)) {
            WalkStep step = steps.next();
            if (!step.isContradictory()) {
              take(step);
            }
          }
        });
  }

  void replay(List<WalkStep> steps) throws Exception {
    walk("The walk", () -> takeApplicable(steps));
  }

  private void takeApplicable(List<WalkStep> steps) throws Exception {
    for (WalkStep step : steps) {
      if (supported().containsAll(step.operations()) && !step.isContradictory()) {
        take(step);
      } else {
        print("skips %s, which doesn't apply to this set.".formatted(step));
      }
    }
  }

  private Set<WalkOperation> supported() {
    return commands.supported().stream()
        .filter(operation -> hasBystanders() || !operation.isOnlyWithBystanders())
        .collect(Collectors.toSet());
  }

  private boolean hasBystanders() {
    return !starters.isEmpty();
  }

  private void walk(String title, DataSafety.Check steps) throws Exception {
    try (client;
        bystanders) {
      settle();
      if (run.engine.backupAction().value().isPresent()) {
        performAlone(WalkOperation.BACKUP);
      }
      bystanders.start(starters);
      steps.run();
      verifyRestore();
      client.violation().ifPresent(Assertions::fail);
    } catch (AssertionError | RuntimeException e) {
      // Without its cause, a timeout isn't retried: here it means that an operation hangs.
      String message =
          "%s failed: %s%nTo repeat it, set UPM_WALK_UNITS=%d UPM_WALK_STEPS=%s"
              .formatted(
                  title,
                  e.getMessage(),
                  units,
                  taken.stream().map(WalkStep::toString).collect(Collectors.joining(",")));
      AssertionError failure =
          e instanceof DataSafetyError ? new DataSafetyError(message) : new AssertionError(message);
      failure.setStackTrace(e.getStackTrace());
      throw failure;
    } finally {
      users.shutdownNow();
    }
  }

  private void take(WalkStep step) throws Exception {
    if (!taken.isEmpty() && taken.size() % STEPS_BETWEEN_RESTORES == 0) {
      verifyRestore();
    }
    taken.add(step);
    print("step %d: %s".formatted(taken.size(), step));
    bystanders.beforeStep(step);
    List<WalkOperation> unsuccessful = overlap(step);
    bystanders.resumeAll();
    settle();
    restoreSize();
    for (WalkOperation operation : unsuccessful) {
      performAlone(operation);
    }
    step.operations().forEach(commands::verifyEffect);
    bystanders.verify();
  }

  /** Returns the operations that were refused or failed. */
  private List<WalkOperation> overlap(WalkStep step) throws InterruptedException {
    String primary = set.primary();
    List<String> replicas = units > 1 ? set.replicas() : set.units();
    var started = new LinkedHashMap<WalkOperation, Future<?>>();
    Future<?> first = start(step.first(), primary, replicas.getLast());
    started.put(step.first(), first);
    awaitAtMost(first, Duration.ofSeconds(step.delaySeconds()));
    // The delay also decides whether both concern the same replica, so that a step's text says all.
    started.put(
        step.second(),
        start(step.second(), primary, replicas.get(step.delaySeconds() % replicas.size())));
    if (step.operations().stream().anyMatch(WalkOperation::lastsUntilStarted)) {
      started.forEach((operation, result) -> {
        if (operation.lastsUntilStarted()) {
          await(operation + " ends", result::isDone);
        }
      });
      for (Future<?> result : started.values()) {
        awaitAtMost(result, STOPPED_FOR);
      }
      requireSuccess("upm start", users.submit(commands::startSet));
    }
    var unsuccessful = new ArrayList<WalkOperation>();
    started.forEach((operation, result) ->
        awaitFailure(operation.toString(), result).ifPresent(_ -> unsuccessful.add(operation)));
    return unsuccessful;
  }

  private void performAlone(WalkOperation operation) {
    String replica = set.replicaOrOnlyUnit();
    Optional<String> refusal =
        awaitFailure(operation + " alone", start(operation, set.primary(), replica));
    if (refusal.isPresent()) {
      List<String> advice = Terminal.commandsIn(refusal.get());
      assertThat(advice).as("advised commands in: %s", refusal.get()).isNotEmpty();
      print("follows the advice: " + advice.getFirst());
      run.terminal.paste(advice.getFirst()).requireSuccess();
      settle();
      requireSuccess(operation + " after the advice", start(operation, set.primary(), replica));
    }
    if (operation.lastsUntilStarted()) {
      requireSuccess("upm start", users.submit(commands::startSet));
    }
    settle();
    restoreSize();
  }

  private Future<?> start(WalkOperation operation, String primary, String replica) {
    return users.submit(() -> {
      try {
        commands.perform(operation, primary, replica);
      } catch (AssertionError failure) {
        if (operation == WalkOperation.SWITCHOVER) {
          // A rollout would otherwise wait for its retry.
          commands.withdrawAbandonedSwitchover();
        }
        throw failure;
      }
      if (operation == WalkOperation.BACKUP || operation == WalkOperation.LOG_ARCHIVING) {
        backedUp = replicated;
      }
      return true;
    });
  }

  /** Waits until the set is healthy with all data. A restart that status asks for is done. */
  private void settle() {
    set.adoptUnitCount();
    await(
        set.name() + " is ready",
        () -> {
          commands.withdrawAbandonedSwitchover();
          return set.isReady();
        });
    Terminal.commandsIn(set.status()).stream()
        .filter(command -> command.startsWith("upm restart unitset/"))
        .findFirst()
        .ifPresent(command ->
            requireSuccess(
                command, users.submit(() -> run.terminal.paste(command).requireSuccess())));
    int writes = set.acknowledged.size();
    await("a write is acknowledged", () -> set.acknowledged.size() > writes);
    Set<Long> acknowledged = Set.copyOf(set.acknowledged);
    set.units().forEach(set::verifyData);
    replicated = acknowledged;
  }

  private void restoreSize() {
    if (set.units().size() != units) {
      requireSuccess("scaling back", users.submit(() -> commands.scaleTo(units)));
      settle();
    }
  }

  private void verifyRestore() throws IOException {
    if (run.engine.backupAction().value().isPresent()) {
      print("restores the newest backup, which must have %d writes.".formatted(backedUp.size()));
      ScenarioSet restored = run.defineSmallSet("restored");
      restored.acknowledged.addAll(backedUp);
      restored.restoreLatestOf(set);
      restored.verifyHealthyWithAllData();
      run.deleteSet(restored);
    }
  }

  private void requireSuccess(String operation, Future<?> result) {
    assertThat(awaitFailure(operation, result)).as("the failure of %s", operation).isEmpty();
  }

  private Optional<String> awaitFailure(String operation, Future<?> result) {
    await(operation + " ends", result::isDone);
    if (result.state() == Future.State.SUCCESS) {
      return Optional.empty();
    }
    if (result.exceptionNow() instanceof ConditionTimeoutException timeout) {
      throw timeout;
    }
    String failure = String.valueOf(result.exceptionNow().getMessage());
    print("%s didn't succeed: %s".formatted(operation, failure.strip().replaceAll("\\s+", " ")));
    return Optional.of(failure);
  }

  private void await(String expectation, BooleanSupplier condition) {
    Eventually.passes(
        expectation,
        deadline(),
        () -> {
          bystanders.resumeThoseNamedInStatus();
          assertThat(client.violation().isPresent() || condition.getAsBoolean()).isTrue();
        });
    client.violation().ifPresent(Assertions::fail);
  }

  private Duration deadline() {
    if (!taken.isEmpty()
        && taken.getLast().operations().contains(WalkOperation.VOLUME_REPLACEMENT)) {
      return WalkVolumes.DEADLINE;
    }
    return hasBystanders() ? WalkCommands.DEADLINE_WITH_BYSTANDERS : Eventually.TIMEOUT;
  }

  private static void awaitAtMost(Future<?> result, Duration limit) throws InterruptedException {
    try {
      result.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException _) {
      // The step reads the outcome later.
    }
  }

  private void print(String text) {
    System.out.printf(
        "%s %s walk %s%n",
        Instant.now().truncatedTo(ChronoUnit.SECONDS), run.engine.displayName(), text);
  }
}
