package io.upm.agent.supervise;

import io.upm.agent.action.EngineGate;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.instance.Health;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the loop that keeps the engine in the state that the document describes. One thread calls
 * {@link EngineReconciler} repeatedly. Other threads submit tasks to its mailbox.
 */
public final class Supervisor implements EngineGate {
  private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

  /**
   * How often the loop polls for the end of a backoff, or for an exit that it wasn't notified of.
   */
  private static final Duration TICK = Duration.ofMillis(200);

  /**
   * Time for the kernel to release a killed engine's resources. A process that is blocked on disk
   * I/O takes longer.
   */
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration KILL_POLL_INTERVAL = Duration.ofMillis(5);

  private static final Duration STATUS_WAIT_TIMEOUT = Duration.ofMinutes(1);

  /** A full pass runs after this many ticks even if nothing seems to have changed. */
  private static final int TICKS_PER_PASS = 10;

  /** The interval between passes while only a task or a notified exit can need one sooner. */
  private static final Duration STEADY_INTERVAL = Duration.ofSeconds(3);

  /** The launcher records an exit just before it reaps the process, so a few quick polls follow. */
  private static final int SHORT_TICKS = 10;

  private final SupervisorDependencies dependencies;
  private final EngineReconciler reconciler;
  private final LinkedBlockingQueue<Runnable> mailbox = new LinkedBlockingQueue<>();
  private final CountDownLatch finished = new CountDownLatch(1);
  private final ShutdownInterrupter interrupts = new ShutdownInterrupter();
  private int shortTicks;
  private boolean isNotifiedOfExits;
  private volatile boolean steady;

  /**
   * @param run directory for sockets and pid files
   * @param stopBudget how long the engine may take to stop when the container terminates
   */
  public Supervisor(SupervisorDependencies dependencies, Path run, Duration stopBudget) {
    this.dependencies = dependencies;
    this.reconciler = new EngineReconciler(dependencies, run, stopBudget, interrupts);
  }

  /** Recovers the state of a previous agent, and starts the loop. */
  public void start() throws IOException {
    reconciler.recover();
    dependencies.documents().onChange(() -> mailbox.add(reconciler::retryNow));
    dependencies.plugins().onChange(() -> mailbox.add(reconciler::retryNow));
    Thread.ofVirtual().name("supervisor").start(this::runLoop);
    Thread.ofVirtual().name("exits").start(this::watchExits);
    new Prober(
            this::watched,
            dependencies.board(),
            this::onProbed,
            new ProbeCrossCheck(dependencies.probation(), dependencies.engine()::exists))
        .start();
  }

  /** Stops the engine, and then the loop. */
  public void terminate() {
    mailbox.add(reconciler::terminate);
    interrupts.shutDown();
  }

  /**
   * Restarts the engine.
   *
   * @return completes when the new process exists; fails with {@link IllegalStateException} if a
   *     restart is impossible
   */
  public CompletableFuture<@Nullable Void> restart() {
    var done = new CompletableFuture<@Nullable Void>();
    mailbox.add(() -> reconciler.restart(done));
    return done;
  }

  /**
   * Kills the matching run on the caller's thread, because the supervisor may be blocked on that
   * very engine. The engine is restarted if it should run.
   *
   * @return whether no matching run exists any more
   */
  public boolean kill(Predicate<EngineRun> matcher, String reason)
      throws IOException, InterruptedException {
    Optional<EngineRun> run = dependencies.engine().kill(matcher);
    if (run.isEmpty()) {
      return true;
    }
    LOG.warn("killing the engine with pid {}: {}", run.get().pid(), reason);
    long began = System.nanoTime();
    while (dependencies.engine().exists(run.get())) {
      if (System.nanoTime() - began > KILL_TIMEOUT.toNanos()) {
        return false;
      }
      Thread.sleep(KILL_POLL_INTERVAL);
    }
    mailbox.add(reconciler::retryNow);
    return true;
  }

  @Override
  public void enter(ActionDescriptor.Engine needed) {
    switch (needed) {
      case RUNNING -> {
        Status.EngineProcess process = dependencies.board().latest().value().process();
        if (process.phase() != Phase.RUNNING) {
          throw new IllegalStateException("the action needs a running engine: " + process.reason());
        }
      }
      case STOPPED -> {
        var held = new CompletableFuture<@Nullable Void>();
        mailbox.add(() -> reconciler.holdStopped(false, held));
        join(held);
      }
      case ANY -> {
        // The action accepts any state.
      }
    }
  }

  @Override
  public void stop() throws InterruptedException {
    var held = new CompletableFuture<@Nullable Void>();
    mailbox.add(() -> reconciler.holdStopped(true, held));
    join(held);
    // From now on no pass starts the engine, and each pass publishes the status before it acts.
    while (true) {
      var versioned = dependencies.board().latest();
      Phase phase = versioned.value().process().phase();
      if (phase == Phase.STOPPED || phase == Phase.AWAITING_RESTORE) {
        return;
      }
      dependencies.board().awaitAfter(versioned.version(), STATUS_WAIT_TIMEOUT);
    }
  }

  private static void join(CompletableFuture<@Nullable Void> held) {
    try {
      held.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IllegalStateException refusal
          ? refusal
          : new IllegalStateException(e);
    }
  }

  @Override
  public void leave() {
    mailbox.add(reconciler::release);
  }

  /**
   * Passes a control request to the plugin, on the caller's thread, because clients may be waiting.
   */
  public Map<String, String> control(Map<String, String> request) {
    EngineTarget target =
        watched()
            .orElseThrow(() -> new IllegalStateException("The engine isn't running."))
            .target();
    return target
        .plugin()
        .lifecycle()
        .call("control", lifecycle -> Map.copyOf(lifecycle.control(target.instance(), request)));
  }

  /** Waits until the engine is stopped and the supervisor has ended. */
  public void awaitFinished() throws InterruptedException {
    finished.await();
  }

  private Optional<ProbeTarget> watched() {
    return reconciler.watched();
  }

  private void onProbed(ProbeTarget engine, Health health) {
    if (health.alive() && !steady) {
      mailbox.add(() -> reconciler.onProbeAnswered(engine.run()));
    } else if (!health.alive() && steady) {
      // The launcher can't record an exit on a full disk.
      mailbox.add(() -> shortTicks = SHORT_TICKS);
    }
  }

  private void watchExits() {
    try {
      dependencies
          .engine()
          .watchExits(() ->
              mailbox.add(() -> {
                isNotifiedOfExits = true;
                shortTicks = SHORT_TICKS;
              }));
    } catch (IOException e) {
      LOG.info(
          "cannot watch for the engine's exit, which is noticed within {} ms instead: {}",
          TICK.toMillis(),
          e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    mailbox.add(() -> isNotifiedOfExits = false);
  }

  private void runLoop() {
    for (EngineStep step = EngineStep.PAUSE; step != EngineStep.FINISH; ) {
      step = reconciler.reconcileOnce();
      if (step == EngineStep.WATCH
          && isNotifiedOfExits
          && shortTicks == 0
          && reconciler.isSteady()) {
        steady = true;
        runQueuedTasks(STEADY_INTERVAL);
        steady = false;
      } else if (isIdleStep(step)) {
        awaitWork();
      }
      runQueuedTasks(Duration.ZERO);
    }
    finished.countDown();
  }

  private static boolean isIdleStep(EngineStep step) {
    return switch (step) {
      case CONFIGURE, INITIALIZE, START, STOP, FINISH -> false;
      case AWAIT_DOCUMENT, AWAIT_PLUGIN, AWAIT_RESTORE, PAUSE, WATCH, AWAIT_STOP, KILL, REST ->
          true;
    };
  }

  /** Waits until a task arrives or another pass is due. */
  private void awaitWork() {
    while (shortTicks > 0) {
      shortTicks--;
      if (runQueuedTasks(KILL_POLL_INTERVAL) || reconciler.isDue()) {
        return;
      }
    }
    for (int tick = 0; tick < TICKS_PER_PASS; tick++) {
      if (runQueuedTasks(TICK) || reconciler.isDue()) {
        return;
      }
    }
  }

  private boolean runQueuedTasks(Duration timeout) {
    try {
      Runnable task = mailbox.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
      boolean any = task != null;
      for (; task != null; task = mailbox.poll()) {
        task.run();
      }
      return any;
    } catch (InterruptedException e) {
      // The interrupt was meant for a finished step. The task that came with it is in the mailbox.
      LOG.debug("interrupted between two steps");
      return true;
    }
  }
}
