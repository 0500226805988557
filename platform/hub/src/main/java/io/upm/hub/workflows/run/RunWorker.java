package io.upm.hub.workflows.run;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.workflows.definition.StepRoutes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the runs that are due, on this replica. A run that waits has no thread and no lease,
 * only a time in the store.
 *
 * <p>After any doubt, such as a commit of unknown outcome, the worker drops what it has in memory.
 * It then leases and reads the run again, exactly as another replica would after a crash.
 */
public final class RunWorker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunWorker.class);
  private static final Duration SCAN_INTERVAL = Duration.ofMillis(500);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);
  private static final int MAX_ACTIVE_RUNS = 64;

  private final RunStore store;
  private final StepRoutes routes;
  private final Set<Long> active = ConcurrentHashMap.newKeySet();
  private final Semaphore signals = new Semaphore(0);
  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("run-", 0).factory());

  public RunWorker(RunStore store, StepRoutes routes) {
    this.store = store;
    this.routes = routes;
  }

  public void start() {
    threads.execute(this::scan);
  }

  /** Has the worker check at once which runs are due. */
  void signal() {
    signals.release();
  }

  private void scan() {
    try {
      while (!threads.isShutdown()) {
        signals.drainPermits();
        startDueRuns();
        var _ = signals.tryAcquire(SCAN_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void startDueRuns() {
    try {
      for (long ticket : store.claimable()) {
        if (active.size() < MAX_ACTIVE_RUNS && active.add(ticket)) {
          threads.execute(() -> workInBackground(ticket));
        }
      }
    } catch (ApiProblem | RejectedExecutionException e) {
      LOG.debug("No runs are started: {}", e.getMessage());
    } catch (RuntimeException e) {
      LOG.error("The runs that are due can't be listed.", e);
    }
  }

  private void workInBackground(long ticket) {
    try {
      workOn(ticket);
    } catch (ApiProblem problem) {
      LOG.warn("Run {} waits for the store: {}", ticket, problem.detail());
      backOff();
    } catch (RuntimeException e) {
      LOG.error("Run {} can't continue. It is tried again.", ticket, e);
      backOff();
    } finally {
      active.remove(ticket);
      signal();
    }
  }

  private static void backOff() {
    try {
      Thread.sleep(RETRY_DELAY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Carries a run on until it has to wait or has ended, if it is due and free.
   *
   * @throws ApiProblem if the store is unavailable
   */
  void workOn(long ticket) {
    try {
      store.claim(ticket).ifPresent(this::carryOn);
    } catch (RunLease.Lost _) {
      LOG.info("Run {} is read again, since it was cancelled or taken over.", ticket);
    }
  }

  private void carryOn(RunStore.Claim claim) {
    Run run = claim.run();
    Optional<RunOutcome> forced = claim.obstacle().map(RunOutcome.Abandoned::new);
    for (boolean leased = true; leased; ) {
      var tasks = new RunTasks(store.services(), routes, store.supervisor(), claim.lease(), run);
      RunOutcome outcome =
          forced.isPresent() ? forced.get() : tasks.perform(RunDecide.nextTask(run));
      // What fails because the hub is stopping is no failure of the run.
      if (threads.isShutdown()) {
        return;
      }
      Instant now = store.now();
      RunDecide.Decision decision = RunDecide.after(run, outcome, now);
      leased = store.save(claim.lease(), run, decision, now);
      run = decision.run();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    try {
      if (!threads.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("The runs {} have not stopped. Another replica takes them over.", active);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
