package io.upm.agent.supervise;

import io.upm.agent.config.LiveConfig;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.agent.supervise.EngineSituation.Config;
import io.upm.agent.supervise.EngineSituation.Data;
import io.upm.agent.supervise.EngineSituation.Engine;
import io.upm.agent.supervise.EngineSituation.Given;
import io.upm.agent.supervise.EngineSituation.Wish;
import io.upm.host.document.InstanceDocument;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
final class EngineKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(EngineKeeper.class);

  /**
   * The stop timeout while the Pod is not terminating. Killing an engine costs more than waiting
   * for it.
   */
  private static final Duration UNHURRIED = Duration.ofHours(1);

  private final Parts parts;
  private final Targets targets;
  private final Duration stopBudget;
  private final Interrupts interrupts;
  private final EngineState engine;
  private final Companion companion;
  private final ConfigState config;
  private final Restarts restarts = new Restarts();
  private volatile @Nullable Watched watched;
  private RestartBackoff backoff = RestartBackoff.none(System.nanoTime());
  private Trouble trouble = Trouble.NONE;
  private Starting starting = Starting.FREE;
  private String failedStart = "";
  private boolean terminating;
  private boolean paused;
  private boolean awaitsRestore;
  private boolean held;

  private record Trouble(Phase phase, String reason) {
    static final Trouble NONE = new Trouble(Phase.WAITING, "");
  }

  /** The current document and target. {@code missingReason} says why there is no target. */
  private record Hand(
      Optional<InstanceDocument> document, Optional<EngineTarget> target, String lacking) {}

  EngineKeeper(Parts parts, Path run, Duration stopBudget, Interrupts interrupts) {
    this.parts = parts;
    this.targets = new Targets(run);
    this.stopBudget = stopBudget;
    this.interrupts = interrupts;
    this.engine = new EngineState(parts.engine());
    this.companion = new Companion(parts.companion());
    this.config = new ConfigState(parts);
  }

  /** Adopts the processes and configuration of a previous agent. */
  void recover() throws IOException {
    engine.recover(System.nanoTime());
    companion.recover(System.nanoTime());
    config.recover();
  }

  /** Ends the backoff, because an input has changed. */
  void hurry() {
    backoff = backoff.hurried(System.nanoTime());
  }

  void terminate() {
    terminating = true;
    engine.hurry(stopBudget, System.nanoTime());
  }

  void restart(CompletableFuture<@Nullable Void> done) {
    restarts.add(done);
    hurry();
  }

  /**
   * Keeps the engine stopped until {@link #release}. Fails if it is not stopped already, unless the
   * caller asks to stop it.
   */
  void hold(boolean stops, CompletableFuture<@Nullable Void> done) {
    boolean rests = awaitsRestore || wish(parts.documents().current()) == Wish.STOPPED;
    if (stops || engine.run().isEmpty() && rests) {
      held = true;
      done.complete(null);
    } else {
      done.completeExceptionally(
          new IllegalStateException(
              "the action needs a stopped engine: set spec.startup of the Unit to false"));
    }
  }

  void release() {
    if (held) {
      config.dataChanged();
    }
    held = false;
    awaitsRestore = false;
    hurry();
  }

  void answered(EngineRun by) {
    try {
      if (engine.answered(by)) {
        config.engineAnswers(by);
      }
    } catch (IOException e) {
      LOG.warn("cannot record that the engine answered", e);
    }
  }

  Optional<Watched> watched() {
    return Optional.ofNullable(watched);
  }

  /** Returns whether another pass is needed. It is cheap enough to poll between passes. */
  boolean isDue() {
    long now = System.nanoTime();
    return engine.hasEnded()
        || companion.hasEnded()
        || engine.state(now) == Engine.OVERDUE
        || paused && !backoff.pausing(now);
  }

  /** Performs the next step. A failure is reported and retried after a delay. */
  EngineStep turn() {
    try {
      engine.look(System.nanoTime()).ifPresent(this::ended);
      Hand hand = hand();
      EngineSituation situation = situation(hand);
      EngineStep step = EngineDecision.next(situation);
      if (restarts.asked()) {
        restarts.failUnlessLedTo(step, lacking(hand));
      }
      paused = step == EngineStep.PAUSE;
      awaitsRestore = step == EngineStep.AWAIT_RESTORE || held && awaitsRestore;
      tell(step, hand);
      act(step, hand.target(), situation.data() == Data.INITIALIZED);
      companion.follow(
          step,
          situation.wish(),
          hand.target().filter(to -> engine.starts() > 0),
          System.nanoTime());
      return step;
    } catch (PluginDrainedException e) {
      LOG.debug("the plugin was replaced: {}", e.getMessage());
    } catch (PluginException e) {
      failed(String.valueOf(e.getMessage()), e.kind() == PluginException.Kind.USER ? null : e);
    } catch (PluginFault | IOException e) {
      failed(String.valueOf(e.getMessage()), e);
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      failed("the agent failed: " + e, e);
    }
    return EngineStep.PAUSE;
  }

  private void ended(EngineState.Ended ended) {
    config.engineEnded();
    failedStart = ended.noteForNextStart();
    if (ended.asked()) {
      LOG.info("the engine {}", ended.how());
      return;
    }
    LOG.warn("the engine {} unexpectedly", ended.how());
    backoff = backoff.died(System.nanoTime(), ended.recoveredFor());
    trouble = new Trouble(Phase.CRASHED, "the engine " + ended.how());
  }

  private Hand hand() {
    Optional<InstanceDocument> document = parts.documents().current();
    if (document.isEmpty()) {
      return new Hand(document, Optional.empty(), "there is no instance document yet");
    }
    var plugin = parts.plugins().active();
    if (plugin.isEmpty()) {
      String problem = parts.plugins().problem();
      return new Hand(
          document, Optional.empty(), problem.isEmpty() ? "there is no plugin yet" : problem);
    }
    try {
      return new Hand(document, Optional.of(targets.of(document.get(), plugin.get())), "");
    } catch (PluginException e) {
      return new Hand(document, Optional.empty(), String.valueOf(e.getMessage()));
    }
  }

  private EngineSituation situation(Hand hand) {
    long now = System.nanoTime();
    Wish wish = wish(hand.document());
    Engine present = engine.state(now);
    starting = Starting.ask(hand.target(), wish, present);
    boolean pausing = backoff.pausing(now) || starting.waits();
    Given given =
        hand.document().isEmpty()
            ? Given.NO_DOCUMENT
            : hand.target().isEmpty() ? Given.NO_PLUGIN : Given.ALL;
    boolean matters = (wish == Wish.RUN || wish == Wish.RESTART) && !pausing;
    return new EngineSituation(
        wish,
        given,
        present,
        hand.target().map(to -> config.of(to, now)).orElse(Config.DUE),
        present != Engine.ABSENT ? Data.INITIALIZED : matters ? data(hand.target()) : Data.EMPTY,
        pausing);
  }

  private Wish wish(Optional<InstanceDocument> document) {
    if (terminating) {
      return Wish.END;
    }
    if (held || document.isPresent() && !document.get().running()) {
      return Wish.STOPPED;
    }
    return restarts.asked() ? Wish.RESTART : Wish.RUN;
  }

  private static Data data(Optional<EngineTarget> target) {
    if (target.isEmpty()) {
      return Data.EMPTY;
    }
    EngineTarget to = target.get();
    boolean initialized =
        to.plugin()
            .lifecycle()
            .call("isInitialized", lifecycle -> lifecycle.isInitialized(to.instance()));
    return initialized
        ? Data.INITIALIZED
        : to.document().awaitsRestore() ? Data.TO_BE_RESTORED : Data.EMPTY;
  }

  private String lacking(Hand hand) {
    return hand.target().isEmpty()
        ? hand.lacking()
        : "there is no configuration to start with: " + config.refused();
  }

  private void act(EngineStep step, Optional<EngineTarget> target, boolean initialized)
      throws IOException {
    switch (step) {
      case CONFIGURE -> interrupts.during(() -> configure(target.orElseThrow(), initialized));
      case INITIALIZE -> interrupts.during(() -> initialize(target.orElseThrow()));
      case START -> start(target.orElseThrow());
      case STOP ->
          engine.stop(
              Stopping.request(target, terminating ? stopBudget : UNHURRIED), System.nanoTime());
      case KILL -> engine.kill();
      case WATCH -> watch(target);
      case AWAIT_DOCUMENT, AWAIT_PLUGIN, AWAIT_RESTORE, PAUSE, AWAIT_STOP, REST, FINISH -> {
        // There is nothing to do. The status says what is awaited.
      }
    }
    if (engine.run().isEmpty()) {
      parts.board().settle();
    }
  }

  private void configure(EngineTarget target, boolean initialized) throws IOException {
    config.apply(target, initialized, engine.run(), engine.hasAnswered(), System.nanoTime());
    backoff = RestartBackoff.none(System.nanoTime());
  }

  private void watch(Optional<EngineTarget> target) throws IOException {
    if (target.isPresent() && engine.hasAnswered()) {
      EngineTarget to = target.get();
      interrupts.during(() -> config.lookForDrift(to, System.nanoTime()));
      interrupts.during(() -> parts.accounts().look(to.plugin(), to.instance(), System.nanoTime()));
    }
  }

  private void initialize(EngineTarget target) throws IOException {
    LOG.info("initializing the data volume");
    config.dataChanged();
    makeDirectories(target);
    target
        .plugin()
        .lifecycle()
        .run("initialize", lifecycle -> lifecycle.initialize(target.instance()));
    LOG.info("the data volume is initialized");
    backoff = RestartBackoff.none(System.nanoTime());
  }

  private void start(EngineTarget target) throws IOException {
    makeDirectories(target);
    ProcessSpec spec =
        target.plugin().lifecycle().call("start", lifecycle -> lifecycle.start(target.instance()));
    engine.start(spec, config.digest(), System.nanoTime());
    trouble = Trouble.NONE;
    restarts.done();
  }

  private void makeDirectories(EngineTarget target) throws IOException {
    for (Path volume : target.instance().layout().volumes().values()) {
      Files.createDirectories(volume);
    }
  }

  private void failed(String reason, @Nullable Throwable cause) {
    if (terminating) {
      return;
    }
    LOG.warn("{}", reason, cause);
    backoff = backoff.failed(System.nanoTime());
    paused = true;
    trouble = new Trouble(Phase.BLOCKED, reason);
    restarts.fail(reason);
  }

  private void tell(EngineStep step, Hand hand) {
    Optional<EngineRun> by = engine.run();
    watched = hand.target().flatMap(to -> by.map(current -> new Watched(to, current))).orElse(null);
    Status.EngineProcess process = process(step, hand.lacking());
    LiveConfig.Pending pending =
        by.map(current -> config.pending(hand.target(), current))
            .orElse(LiveConfig.Pending.NOTHING);
    boolean misfit = by.isPresent() && hand.document().isPresent() && hand.target().isEmpty();
    var files =
        new Status.Config(
            config.digest(),
            pending.restart(),
            pending.parameters(),
            misfit ? hand.lacking() : config.refused(),
            config.revision(),
            config.drift());
    parts
        .board()
        .update(before ->
            new Status(
                parts.plugins().active().map(plugin -> plugin.key()),
                hand.document().map(InstanceDocument::revision).orElse(0L),
                process,
                starting.probe(before, by),
                files,
                parts.accounts().status(),
                before.fullVolumes()));
  }

  /**
   * Keeps the last error visible during a retry, which may take longer than the delay before it.
   */
  private String lastTrouble() {
    return trouble.reason().isEmpty() ? "" : ", retrying after: " + trouble.reason();
  }

  private Status.EngineProcess process(EngineStep step, String lacking) {
    Phase phase =
        switch (step) {
          case AWAIT_DOCUMENT -> Phase.WAITING;
          case AWAIT_PLUGIN ->
              parts.plugins().active().isPresent() || !parts.plugins().problem().isEmpty()
                  ? Phase.BLOCKED
                  : Phase.WAITING;
          case PAUSE -> starting.waits() ? Phase.BLOCKED : trouble.phase();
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
              starting
                  .awaited()
                  .map(Health::reason)
                  .orElse(lacking.isEmpty() ? trouble.reason() : lacking);
          case CRASHED -> trouble.reason();
          case INITIALIZING -> "the data volume is being initialized" + lastTrouble();
          case AWAITING_RESTORE -> "the data volume is empty and awaits a restore";
          case STARTING -> "the engine is starting" + failedStart;
          case STOPPING -> "the engine is stopping";
          case STOPPED ->
              terminating
                  ? "the container is terminating"
                  : held
                      ? "an action keeps the engine stopped"
                      : "the instance is stopped on request";
          case RUNNING -> "";
        };
    Optional<EngineRun> by = engine.run();
    return new Status.EngineProcess(
        phase,
        reason,
        engine.starts(),
        by.map(EngineRun::pid).orElse(0L),
        by.map(current -> current.start().atMillis()).orElse(0L),
        phase == Phase.CRASHED ? engine.crashCause() : Status.Cause.NONE);
  }
}
