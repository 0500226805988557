package io.upm.agent.supervise;

import io.upm.agent.config.LiveConfig;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.agent.supervise.EngineSituation.Availability;
import io.upm.agent.supervise.EngineSituation.Config;
import io.upm.agent.supervise.EngineSituation.Data;
import io.upm.agent.supervise.EngineSituation.DesiredState;
import io.upm.agent.supervise.EngineSituation.Engine;
import io.upm.host.document.InstanceDocument;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs one pass of supervision: observes the engine, lets {@link EngineDecision} choose a step,
 * publishes the status, and performs the step. A failed step is reported and retried with backoff.
 * Only {@link #watched} is thread-safe.
 */
final class EngineReconciler {
  private static final Logger LOG = LoggerFactory.getLogger(EngineReconciler.class);

  /**
   * The stop timeout while the Pod is not terminating. Killing an engine costs more than waiting
   * for it.
   */
  private static final Duration RELAXED_STOP_TIMEOUT = Duration.ofHours(1);

  private final SupervisorDependencies dependencies;
  private final EngineTargetCache targets;
  private final Duration stopBudget;
  private final ShutdownInterrupter interrupts;
  private final EngineState engine;
  private final Companion companion;
  private final ConfigState config;
  private final StartCrossCheck starts;
  private final RestartRequests restarts = new RestartRequests();
  private volatile @Nullable ProbeTarget watched;
  private RestartBackoff backoff = RestartBackoff.none(System.nanoTime());
  private Problem lastProblem = Problem.NONE;
  private StartBlocker startBlocker = StartBlocker.NONE;
  private String failedStartSuffix = "";
  private boolean terminating;
  private boolean paused;
  private boolean awaitsRestore;
  private boolean heldByAction;

  private record Problem(Phase phase, String reason, Status.Cause cause) {
    static final Problem NONE = new Problem(Phase.WAITING, "", Status.Cause.NONE);
  }

  /** The current document and target. {@code missingReason} says why there is no target. */
  private record Inputs(
      Optional<InstanceDocument> document, Optional<EngineTarget> target, String missingReason) {}

  EngineReconciler(
      SupervisorDependencies dependencies,
      Path run,
      Duration stopBudget,
      ShutdownInterrupter interrupts) {
    this.dependencies = dependencies;
    this.targets = new EngineTargetCache(run);
    this.stopBudget = stopBudget;
    this.interrupts = interrupts;
    this.engine = new EngineState(dependencies.engine());
    this.companion = new Companion(dependencies.companion());
    this.config = new ConfigState(dependencies);
    this.starts = new StartCrossCheck(dependencies.probation());
  }

  /** Adopts the processes and configuration of a previous agent. */
  void recover() throws IOException {
    engine.recover(System.nanoTime());
    companion.recover(System.nanoTime());
    config.recover();
  }

  /** Ends the backoff, because an input has changed. */
  void retryNow() {
    backoff = backoff.withoutDelay(System.nanoTime());
  }

  void terminate() {
    terminating = true;
    engine.limitStopDeadline(stopBudget, System.nanoTime());
  }

  void restart(CompletableFuture<@Nullable Void> done) {
    restarts.add(done);
    retryNow();
  }

  /**
   * Keeps the engine stopped until {@link #release}. Fails if it is not stopped already, unless the
   * caller asks to stop it.
   */
  void holdStopped(boolean stopIfRunning, CompletableFuture<@Nullable Void> done) {
    boolean meantToBeStopped =
        awaitsRestore || desiredState(dependencies.documents().current()) == DesiredState.STOPPED;
    if (stopIfRunning || engine.run().isEmpty() && meantToBeStopped) {
      heldByAction = true;
      done.complete(null);
    } else {
      done.completeExceptionally(
          new IllegalStateException(
              "the action needs a stopped engine: set spec.startup of the Unit to false"));
    }
  }

  void release() {
    if (heldByAction) {
      config.onDataChanged();
    }
    heldByAction = false;
    awaitsRestore = false;
    retryNow();
  }

  void onProbeAnswered(EngineRun engineRun) {
    try {
      if (engine.recordAnswer(engineRun)) {
        starts.onEngineAnswered();
        config.onFirstAnswer(engineRun);
      }
    } catch (IOException e) {
      LOG.warn("cannot record that the engine answered", e);
    }
  }

  Optional<ProbeTarget> watched() {
    return Optional.ofNullable(watched);
  }

  /**
   * Returns whether the engine is ready, no restart is waiting, and the status has all findings of
   * the last pass.
   */
  boolean isSteady() {
    Status published = dependencies.board().latest().value();
    return published.ready()
        && !companion.awaitsRestart(System.nanoTime())
        && published.accounts().equals(dependencies.accounts().status())
        && published.config().drift().equals(config.drift());
  }

  /** Returns whether another pass is needed. It is cheap enough to poll between passes. */
  boolean isDue() {
    long now = System.nanoTime();
    return engine.hasEnded()
        || companion.hasEnded()
        || engine.state(now) == Engine.OVERDUE
        || paused && !backoff.isDelaying(now);
  }

  /** Performs the next step. A failure is reported and retried after a delay. */
  EngineStep reconcileOnce() {
    try {
      engine.checkForExit(System.nanoTime()).ifPresent(this::onEngineExit);
      Inputs inputs = readInputs();
      EngineSituation situation = situation(inputs);
      EngineStep step = EngineDecision.next(situation);
      inputs
          .target()
          .ifPresent(target -> starts.onStartBlocker(target.plugin().key(), startBlocker));
      if (missesKnownData(step)
          && starts.tryOtherVersion(
              inputs.target().orElseThrow().plugin().key(), "isInitialized finds no data")) {
        return EngineStep.PAUSE;
      }
      if (restarts.isPending()) {
        restarts.failIfUnreachable(step, restartBlocker(inputs));
      }
      paused = step == EngineStep.PAUSE;
      awaitsRestore = step == EngineStep.AWAIT_RESTORE || heldByAction && awaitsRestore;
      publishStatus(step, inputs);
      performStep(step, inputs.target(), situation.data() == Data.INITIALIZED);
      companion.reconcile(
          step,
          situation.desired(),
          inputs.target().filter(_ -> engine.run().isPresent() || engine.starts() > 0),
          System.nanoTime());
      return step;
    } catch (PluginDrainedException e) {
      LOG.debug("the plugin was replaced: {}", e.getMessage());
    } catch (PluginException e) {
      onStepFailed(
          String.valueOf(e.getMessage()), e.kind() == PluginException.Kind.USER ? null : e);
    } catch (PluginFault | IOException e) {
      onStepFailed(String.valueOf(e.getMessage()), e);
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      onStepFailed("the agent failed: " + e, e);
    }
    return EngineStep.PAUSE;
  }

  private boolean missesKnownData(EngineStep step) throws IOException {
    return (step == EngineStep.INITIALIZE || step == EngineStep.AWAIT_RESTORE)
        && dependencies.verified().digest().isPresent();
  }

  private void onFailedStart() {
    dependencies
        .plugins()
        .active()
        .ifPresent(plugin -> starts.onFailedStart(plugin.key(), lastProblem.reason()));
  }

  private void onEngineExit(EngineState.Exit ended) {
    config.onEngineExit();
    failedStartSuffix = ended.nextStartSuffix();
    if (ended.asked()) {
      LOG.info("the engine {}", ended.how());
      return;
    }
    LOG.warn("the engine {} unexpectedly", ended.how());
    backoff = backoff.afterCrash(System.nanoTime(), ended.recoveredFor());
    lastProblem = new Problem(Phase.CRASHED, "the engine " + ended.how(), engine.crashCause());
    if (!ended.answered()) {
      onFailedStart();
    }
  }

  private Inputs readInputs() {
    Optional<InstanceDocument> document = dependencies.documents().current();
    if (document.isEmpty()) {
      return new Inputs(document, Optional.empty(), "there is no instance document yet");
    }
    var plugin = dependencies.plugins().active();
    if (plugin.isEmpty()) {
      String problem = dependencies.plugins().problem();
      return new Inputs(
          document, Optional.empty(), problem.isEmpty() ? "there is no plugin yet" : problem);
    }
    try {
      return new Inputs(document, Optional.of(targets.of(document.get(), plugin.get())), "");
    } catch (PluginException e) {
      return new Inputs(document, Optional.empty(), String.valueOf(e.getMessage()));
    }
  }

  private EngineSituation situation(Inputs inputs) {
    long now = System.nanoTime();
    DesiredState desired = desiredState(inputs.document());
    Engine engineState = engine.state(now);
    startBlocker = StartBlocker.query(inputs.target(), desired, engineState);
    boolean pausing = backoff.isDelaying(now) || startBlocker.isBlocking();
    Availability given =
        inputs.document().isEmpty()
            ? Availability.NO_DOCUMENT
            : inputs.target().isEmpty() ? Availability.NO_PLUGIN : Availability.ALL;
    boolean needsDataState =
        (desired == DesiredState.RUN || desired == DesiredState.RESTART) && !pausing;
    return new EngineSituation(
        desired,
        given,
        engineState,
        inputs.target().map(engineTarget -> config.of(engineTarget, now)).orElse(Config.DUE),
        engineState != Engine.ABSENT
            ? Data.INITIALIZED
            : needsDataState ? dataState(inputs.target()) : Data.EMPTY,
        pausing);
  }

  private DesiredState desiredState(Optional<InstanceDocument> document) {
    if (terminating) {
      return DesiredState.END;
    }
    if (document.flatMap(InstanceDocument::checksUpgradeFrom).isPresent()) {
      return DesiredState.CHECKED;
    }
    if (heldByAction || document.isPresent() && !document.get().running()) {
      return DesiredState.STOPPED;
    }
    return restarts.isPending() ? DesiredState.RESTART : DesiredState.RUN;
  }

  private static Data dataState(Optional<EngineTarget> target) {
    if (target.isEmpty()) {
      return Data.EMPTY;
    }
    EngineTarget engineTarget = target.get();
    boolean initialized =
        engineTarget
            .plugin()
            .lifecycle()
            .call("isInitialized", lifecycle -> lifecycle.isInitialized(engineTarget.instance()));
    return initialized
        ? Data.INITIALIZED
        : engineTarget.document().awaitsRestore() ? Data.TO_BE_RESTORED : Data.EMPTY;
  }

  private String restartBlocker(Inputs inputs) {
    return inputs.target().isEmpty()
        ? inputs.missingReason()
        : "there is no configuration to start with: " + config.refused();
  }

  private void performStep(EngineStep step, Optional<EngineTarget> target, boolean initialized)
      throws IOException {
    switch (step) {
      case CONFIGURE ->
          interrupts.runInterruptibly(() -> configure(target.orElseThrow(), initialized));
      case INITIALIZE -> interrupts.runInterruptibly(() -> initialize(target.orElseThrow()));
      case START -> start(target.orElseThrow());
      case STOP ->
          engine.stop(
              StopRequests.request(target, terminating ? stopBudget : RELAXED_STOP_TIMEOUT),
              System.nanoTime());
      case AWAIT_STOP -> {
        if (StopRequests.mayBeRefused(target)) {
          engine.repeatStopSignal(System.nanoTime());
        }
      }
      case KILL -> engine.kill();
      case WATCH -> checkRunningEngine(target);
      case AWAIT_DOCUMENT, AWAIT_PLUGIN, AWAIT_RESTORE, PAUSE, REST, FINISH -> {
        // There is nothing to do. The status says what is awaited.
      }
    }
    if (engine.run().isEmpty()) {
      dependencies.board().markInitialized();
    }
  }

  private void configure(EngineTarget target, boolean initialized) throws IOException {
    Optional<String> upgradeFrom = target.document().checksUpgradeFrom();
    if (upgradeFrom.isPresent()) {
      createDirectories(target);
      config.checkUpgrade(target, EngineVersion.parse(upgradeFrom.get()), System.nanoTime());
      return;
    }
    config.apply(target, initialized, engine.run(), engine.hasAnswered(), System.nanoTime());
    backoff = RestartBackoff.none(System.nanoTime());
  }

  private void checkRunningEngine(Optional<EngineTarget> target) throws IOException {
    if (target.isPresent() && engine.hasAnswered()) {
      EngineTarget engineTarget = target.get();
      interrupts.runInterruptibly(() -> config.checkForDrift(engineTarget, System.nanoTime()));
      interrupts.runInterruptibly(() ->
          dependencies
              .accounts()
              .reconcile(engineTarget.plugin(), engineTarget.instance(), System.nanoTime()));
    }
  }

  private void initialize(EngineTarget target) throws IOException {
    LOG.info("initializing the data volume");
    config.onDataChanged();
    createDirectories(target);
    target
        .plugin()
        .lifecycle()
        .run("initialize", lifecycle -> lifecycle.initialize(target.instance()));
    LOG.info("the data volume is initialized");
    backoff = RestartBackoff.none(System.nanoTime());
  }

  private void start(EngineTarget target) throws IOException {
    createDirectories(target);
    ProcessSpec spec =
        target
            .plugin()
            .lifecycle()
            .call("start", lifecycle -> Objects.requireNonNull(lifecycle.start(target.instance())));
    engine.start(spec, config.digest(), System.nanoTime());
    lastProblem = Problem.NONE;
    restarts.completeAll();
  }

  private void createDirectories(EngineTarget target) throws IOException {
    for (Path volume : target.instance().layout().volumes().values()) {
      Files.createDirectories(volume);
    }
  }

  /**
   * A refusal is final at once, and an unexpected error when it happens again.
   *
   * @param cause null for a refusal, which needs no stack trace
   */
  private void onStepFailed(String reason, @Nullable Throwable cause) {
    if (terminating) {
      return;
    }
    LOG.warn("{}", reason, cause);
    backoff = backoff.afterFailure(System.nanoTime());
    paused = true;
    boolean isWaiting =
        cause instanceof PluginException e && e.kind() == PluginException.Kind.TRANSIENT;
    boolean isFinal = cause == null || (!isWaiting && backoff.failures() > 1);
    lastProblem =
        new Problem(
            Phase.BLOCKED,
            reason,
            isFinal && engine.run().isEmpty() ? Status.Cause.START_REFUSED : Status.Cause.NONE);
    restarts.failAll(reason);
    if (engine.run().isEmpty()) {
      onFailedStart();
    }
  }

  private void publishStatus(EngineStep step, Inputs inputs) {
    Optional<EngineRun> engineRun = engine.run();
    watched =
        inputs
            .target()
            .flatMap(
                engineTarget -> engineRun.map(current -> new ProbeTarget(engineTarget, current)))
            .orElse(null);
    Status.EngineProcess process = processStatus(step, inputs.missingReason());
    LiveConfig.Pending pending =
        engineRun
            .map(current -> config.pending(inputs.target(), current))
            .orElse(LiveConfig.Pending.NOTHING);
    boolean pluginMismatch =
        engineRun.isPresent() && inputs.document().isPresent() && inputs.target().isEmpty();
    var files =
        new Status.Config(
            config.digest(),
            pending.restart(),
            pending.parameters(),
            pluginMismatch ? inputs.missingReason() : config.refused(),
            config.revision(),
            config.drift());
    dependencies
        .board()
        .update(before ->
            new Status(
                dependencies.plugins().active().map(plugin -> plugin.key()),
                inputs.document().map(InstanceDocument::revision).orElse(0L),
                process,
                startBlocker.probe(before, engineRun),
                files,
                dependencies.accounts().status(),
                before.fullVolumes(),
                before.container(),
                before.probation()));
  }

  /**
   * Keeps the last error visible during a retry, which may take longer than the delay before it.
   */
  private String retrySuffix() {
    return lastProblem.reason().isEmpty() ? "" : ", retrying after: " + lastProblem.reason();
  }

  private Status.EngineProcess processStatus(EngineStep step, String lacking) {
    Phase phase =
        switch (step) {
          case AWAIT_DOCUMENT -> Phase.WAITING;
          case AWAIT_PLUGIN ->
              dependencies.plugins().active().isPresent()
                      || !dependencies.plugins().problem().isEmpty()
                  ? Phase.BLOCKED
                  : Phase.WAITING;
          case PAUSE -> startBlocker.isBlocking() ? Phase.BLOCKED : lastProblem.phase();
          case INITIALIZE -> Phase.INITIALIZING;
          case AWAIT_RESTORE -> Phase.AWAITING_RESTORE;
          case CONFIGURE, WATCH, START -> engine.hasAnswered() ? Phase.RUNNING : Phase.STARTING;
          case STOP, AWAIT_STOP, KILL -> Phase.STOPPING;
          case REST -> awaitsRestore ? Phase.AWAITING_RESTORE : Phase.STOPPED;
          case FINISH -> Phase.STOPPED;
        };
    String reason =
        switch (phase) {
          case WAITING -> lacking;
          case BLOCKED ->
              startBlocker
                  .awaited()
                  .map(Health::reason)
                  .orElse(lacking.isEmpty() ? lastProblem.reason() : lacking);
          case CRASHED -> lastProblem.reason();
          case INITIALIZING -> "the data volume is being initialized" + retrySuffix();
          case AWAITING_RESTORE -> "the data volume is empty and awaits a restore";
          case STARTING ->
              "the engine is starting"
                  + (lastProblem.phase() == Phase.BLOCKED ? retrySuffix() : failedStartSuffix);
          case STOPPING -> "the engine is stopping";
          case STOPPED ->
              terminating
                  ? "the container is terminating"
                  : heldByAction
                      ? "an action keeps the engine stopped"
                      : "the instance is stopped on request";
          case RUNNING -> "";
        };
    Optional<EngineRun> engineRun = engine.run();
    return new Status.EngineProcess(
        phase,
        reason,
        engine.starts(),
        engineRun.map(EngineRun::pid).orElse(0L),
        engineRun.map(current -> current.start().atMillis()).orElse(0L),
        phase == lastProblem.phase() && reason.equals(lastProblem.reason())
            ? lastProblem.cause()
            : Status.Cause.NONE);
  }
}
