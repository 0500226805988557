package io.upm.agent.supervise;

import io.upm.agent.action.EngineGate;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.spi.action.ActionDescriptor;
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
   * How often the loop polls for the engine's exit or the end of a backoff. The engine is not the
   * agent's child, so there is no notification.
   */
  private static final Duration TICK = Duration.ofMillis(200);

  /**
   * Time for the kernel to release a killed engine's resources. A process that is blocked on disk
   * I/O takes longer.
   */
  private static final Duration GOING = Duration.ofSeconds(10);

  private static final Duration GLANCE = Duration.ofMillis(5);

  private static final Duration LOOK = Duration.ofMinutes(1);

  /** A full pass runs after this many ticks even if nothing seems to have changed. */
  private static final int TICKS = 10;

  private final Parts parts;
  private final EngineKeeper keeper;
  private final LinkedBlockingQueue<Runnable> mailbox = new LinkedBlockingQueue<>();
  private final CountDownLatch finished = new CountDownLatch(1);
  private final Interrupts interrupts = new Interrupts();

  /**
   * @param run directory for sockets and pid files
   * @param stopBudget how long the engine may take to stop when the container terminates
   */
  public Supervisor(Parts parts, Path run, Duration stopBudget) {
    this.parts = parts;
    this.keeper = new EngineKeeper(parts, run, stopBudget, interrupts);
  }

  /** Recovers the state of a previous agent, and starts the loop. */
  public void start() throws IOException {
    keeper.recover();
    parts.documents().onChange(() -> mailbox.add(keeper::hurry));
    parts.plugins().onChange(() -> mailbox.add(keeper::hurry));
    Thread.ofVirtual().name("supervisor").start(this::work);
    new Prober(this::watched, parts.board(), this::answered).start();
  }

  /** Stops the engine, and then the loop. */
  public void terminate() {
    mailbox.add(keeper::terminate);
    interrupts.end();
  }

  /**
   * Restarts the engine.
   *
   * @return completes when the new process exists; fails with {@link IllegalStateException} if a
   *     restart is impossible
   */
  public CompletableFuture<@Nullable Void> restart() {
    var done = new CompletableFuture<@Nullable Void>();
    mailbox.add(() -> keeper.restart(done));
    return done;
  }

  /**
   * Kills the matching run on the caller's thread, because the supervisor may be blocked on that
   * very engine. The engine is restarted if it should run.
   *
   * @return whether no matching run exists any more
   */
  public boolean kill(Predicate<EngineRun> meant, String reason)
      throws IOException, InterruptedException {
    Optional<EngineRun> run = parts.engine().kill(meant);
    if (run.isEmpty()) {
      return true;
    }
    LOG.warn("killing the engine with pid {}: {}", run.get().pid(), reason);
    long began = System.nanoTime();
    while (parts.engine().exists(run.get())) {
      if (System.nanoTime() - began > GOING.toNanos()) {
        return false;
      }
      Thread.sleep(GLANCE);
    }
    mailbox.add(keeper::hurry);
    return true;
  }

  @Override
  public void enter(ActionDescriptor.Engine needed) {
    switch (needed) {
      case RUNNING -> {
        Status.EngineProcess process = parts.board().latest().value().process();
        if (process.phase() != Phase.RUNNING) {
          throw new IllegalStateException("the action needs a running engine: " + process.reason());
        }
      }
      case STOPPED -> {
        var held = new CompletableFuture<@Nullable Void>();
        mailbox.add(() -> keeper.hold(false, held));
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
    mailbox.add(() -> keeper.hold(true, held));
    join(held);
    // From now on no pass starts the engine, and each pass publishes the status before it acts.
    while (true) {
      var posted = parts.board().latest();
      Phase phase = posted.value().process().phase();
      if (phase == Phase.STOPPED || phase == Phase.AWAITING_RESTORE) {
        return;
      }
      parts.board().awaitAfter(posted.version(), LOOK);
    }
  }

  private static void join(CompletableFuture<@Nullable Void> held) {
    try {
      held.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof IllegalStateException no ? no : new IllegalStateException(e);
    }
  }

  @Override
  public void leave() {
    mailbox.add(keeper::release);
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

  private Optional<Watched> watched() {
    return keeper.watched();
  }

  private void answered(Watched by) {
    mailbox.add(() -> keeper.answered(by.run()));
  }

  private void work() {
    for (EngineStep step = EngineStep.PAUSE; step != EngineStep.FINISH; ) {
      step = keeper.turn();
      if (waits(step)) {
        await();
      }
      takeOrders(Duration.ZERO);
    }
    finished.countDown();
  }

  private static boolean waits(EngineStep step) {
    return switch (step) {
      case CONFIGURE, INITIALIZE, START, STOP, FINISH -> false;
      case AWAIT_DOCUMENT, AWAIT_PLUGIN, AWAIT_RESTORE, PAUSE, WATCH, AWAIT_STOP, KILL, REST ->
          true;
    };
  }

  /** Waits until a task arrives or another pass is due. */
  private void await() {
    for (int tick = 0; tick < TICKS; tick++) {
      if (takeOrders(TICK) || keeper.isDue()) {
        return;
      }
    }
  }

  private boolean takeOrders(Duration patience) {
    try {
      Runnable order = mailbox.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
      boolean any = order != null;
      for (; order != null; order = mailbox.poll()) {
        order.run();
      }
      return any;
    } catch (InterruptedException e) {
      // The interrupt was meant for a finished step. The task that came with it is in the mailbox.
      LOG.debug("interrupted between two steps");
      return true;
    }
  }
}
