package io.upm.agent.supervise;

import io.upm.agent.plugin.ActivePlugin;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.plugin.PluginSlot;
import io.upm.agent.plugin.ProbationFiles;
import io.upm.agent.plugin.ProbationFiles.Probation;
import io.upm.agent.report.Phase;
import io.upm.agent.report.Status;
import io.upm.agent.report.StatusHolder;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.PluginFault;
import io.upm.host.plugin.PluginLoadException;
import io.upm.host.plugin.PluginPhase;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Activates a new plugin version so that a fault in it does no harm. Thread-safe.
 *
 * <ol>
 *   <li>The previous version stays active during the {@link PluginPrecheck}.
 *   <li>The new one is then verified: it must find a ready engine ready for a few seconds. The
 *       runtime changes no other unit of the set meanwhile.
 *   <li>For an hour, the agent returns to the previous version at the first fault that this version
 *       didn't have. It needs no runtime for that. {@link ProbeCrossCheck} and {@link
 *       StartCrossCheck} find the faults that are wrong results.
 *   <li>The engine's next start may come weeks later, so the previous version is kept for that too.
 *   <li>A rejected version is reported, and refused for an hour or until the runtime drops it.
 * </ol>
 *
 * <p>{@link ProbationState} has the rules. This class loads and switches the versions, and keeps
 * the files.
 */
public final class PluginProbation {
  private static final Logger LOG = LoggerFactory.getLogger(PluginProbation.class);

  private static final int MAX_AGENT_EXITS = 2;

  /** Without a fallback, this many consecutive faults of an operation are reported. */
  private static final int REPORTED_FAULTS = 3;

  private final PluginSlot slot;
  private final ProbationFiles files;
  private final StatusHolder board;
  private final Function<ActivePlugin, Optional<EngineTarget>> targets;
  private final InstantSource clock;
  private final PluginFaults faults = new PluginFaults();
  private final CountDownLatch recovered = new CountDownLatch(1);

  /** Guards the files and each change of the active plugin. */
  private final ReentrantLock changing = new ReentrantLock();

  /** A failing call changes it without the lock, whose holder may be waiting for that call. */
  private final AtomicReference<ProbationState> state =
      new AtomicReference<>(ProbationState.INITIAL);

  private interface Change {
    void run() throws IOException;
  }

  /**
   * @param targets combines a plugin with the current document; empty if they don't match
   */
  public PluginProbation(
      PluginSlot slot,
      ProbationFiles files,
      StatusHolder board,
      Function<ActivePlugin, Optional<EngineTarget>> targets,
      InstantSource clock) {
    this.slot = slot;
    this.files = files;
    this.board = board;
    this.targets = targets;
    this.clock = clock;
  }

  /** Loads the last active plugin, and continues its probation. */
  public void recover(Optional<PluginKey> desired) throws IOException {
    slot.onFault(this::onFault);
    change(() -> {
      apply(new ProbationEvent.Recovered(files.readProbation(), files.readRejection()));
      Optional<PluginKey> candidate =
          state().probationInFirstHour(clock.instant()).map(Probation::candidate);
      if (candidate.isPresent()) {
        countLoad(candidate.get()).ifPresent(reason -> reject(candidate.get(), reason));
      }
    });
    slot.recover(state().probation().map(Probation::fallback).or(() -> desired));
    if (state().probation().filter(one -> !slot.uses(one.candidate().digest())).isPresent()) {
      change(this::endProbation);
    }
    recovered.countDown();
  }

  /**
   * Activates a stored plugin.
   *
   * @throws IllegalStateException if it has failed; also see {@link PluginSlot#activate}
   */
  public void activate(PluginKey key) throws IOException, InterruptedException {
    recovered.await();
    changing.lock();
    try {
      requireNotRejected(key);
      Optional<EngineTarget> current = slot.active().flatMap(targets);
      if (current.isEmpty() || isFallback(key.digest())) {
        slot.activate(key);
        endProbation();
      } else if (state().isSuspended()) {
        throw new IllegalStateException(
            "the previous version of the plugin is starting the engine");
      } else if (!current.get().plugin().key().equals(key)) {
        checkAndSwitch(key, current.get());
        requireNotRejected(key);
      }
    } finally {
      slot.retireInactive();
      publish();
      changing.unlock();
    }
  }

  private void requireNotRejected(PluginKey key) {
    state()
        .rejection()
        .filter(one -> one.plugin().equals(key))
        .ifPresent(one -> {
          throw new IllegalStateException(one.reason());
        });
  }

  private void checkAndSwitch(PluginKey key, EngineTarget current)
      throws IOException, InterruptedException {
    faults.forgetRecovered(current.plugin().plugin());
    Optional<String> fault = countLoad(key);
    try {
      if (fault.isEmpty()) {
        LoadedPlugin loaded = slot.load(key);
        ActivePlugin candidate =
            AbandonableCall.run(PluginPrecheck.TIMEOUT, () -> slot.createLifecycle(loaded));
        // A version that doesn't match the document may be meant for the next one, which follows
        // it.
        Optional<EngineTarget> target = targets.apply(candidate);
        if (target.isPresent()) {
          fault = PluginPrecheck.findNewFault(target.get(), current, board.latest().value());
        }
        if (fault.isEmpty()) {
          beginProbation(candidate, current.plugin().key());
        }
      }
    } catch (TimeoutException e) {
      LOG.error("plugin {} hangs in lifecycle", key, e);
      fault = Optional.of(PluginFaults.describeHang("lifecycle", PluginPrecheck.TIMEOUT));
    } catch (PluginLoadException e) {
      // An older agent and a full volume are not the plugin's faults.
      if (e.isIncompatible() || e.getCause() instanceof IOException) {
        throw e;
      }
      LOG.error("cannot load plugin {}", key, e);
      fault = Optional.of(String.valueOf(e.getMessage()));
    } catch (PluginException | PluginFault e) {
      fault = Optional.of(PluginFaults.describe("lifecycle", e));
    } finally {
      if (!slot.uses(key.digest())) {
        files.resetLoads();
      }
    }
    if (fault.isPresent()) {
      recordRejection(key, fault.get());
    }
  }

  private void beginProbation(ActivePlugin candidate, PluginKey current) throws IOException {
    Probation next =
        state().planProbation(candidate.key(), current, enginePhase(), clock.instant());
    files.writeProbation(next);
    apply(new ProbationEvent.Began(next, board.latest().value().ready()));
    publish();
    slot.switchTo(candidate);
  }

  /**
   * Returns a fault if this version seems to have ended the previous agents, as it does by filling
   * the heap.
   */
  private Optional<String> countLoad(PluginKey key) throws IOException {
    apply(new ProbationEvent.Loading());
    int exits = files.countLoad(key);
    return exits < MAX_AGENT_EXITS
        ? Optional.empty()
        : Optional.of(
            "the agent exited %d times soon after it had loaded this version".formatted(exits));
  }

  /** Whether the zip with this digest is needed to return to the previous version. */
  public boolean isFallback(String digest) {
    return state().probation().filter(one -> one.fallback().digest().equals(digest)).isPresent();
  }

  /** Lets a rejected version be activated again. */
  public void forgetRejection(String digest) {
    change(() -> applyAndDeleteFiles(new ProbationEvent.Dropped(digest)));
  }

  /** Returns the version that would replace this one, or empty if it is not on probation. */
  Optional<PluginKey> fallbackOf(PluginKey key) {
    return state().fallbackOf(key, enginePhase(), clock.instant());
  }

  /** Ends the probation if only a start of the engine was missing. */
  void onEngineStarted() {
    if (state().endsWithEngineStart(clock.instant())) {
      change(this::endProbation);
    }
  }

  boolean isVerifying(PluginKey key) {
    return state().isVerifying(key);
  }

  void markVerified(PluginKey key) {
    change(() -> apply(new ProbationEvent.Verified(key)));
  }

  /** Probes once with the previous version. Returns empty if that gives no result. */
  Optional<Health> probeWithFallback(EngineTarget target) throws InterruptedException {
    changing.lock();
    try {
      Optional<PluginKey> fallback =
          fallbackOf(target.plugin().key()).filter(_ -> !state().isSuspended());
      if (fallback.isEmpty()) {
        return Optional.empty();
      }
      LoadedPlugin previous = slot.load(fallback.get());
      return AbandonableCall.run(
          Duration.ofSeconds(10),
          () -> {
            try (var lifecycle = slot.createLifecycle(previous).lifecycle()) {
              return Optional.of(lifecycle.call("probe", one -> one.probe(target.instance())));
            }
          });
    } catch (TimeoutException | RuntimeException e) {
      LOG.warn("the previous version of the plugin cannot probe the engine: {}", e.toString());
      return Optional.empty();
    } finally {
      changing.unlock();
    }
  }

  /** Returns to the previous version until {@link #reject} or {@link #resume} is called. */
  void suspend(PluginKey key) {
    change(() -> {
      if (fallbackOf(key).isPresent()) {
        slot.activate(fallbackOf(key).orElseThrow());
        apply(new ProbationEvent.FallbackStarting());
      }
    });
  }

  void resume(PluginKey key) {
    change(() -> {
      apply(new ProbationEvent.FallbackFailed());
      if (fallbackOf(key).isPresent()) {
        slot.activate(key);
      }
    });
  }

  /** Returns to the previous version, if this one is on probation. */
  void reject(PluginKey key, String reason) {
    change(() -> {
      Optional<PluginKey> fallback = fallbackOf(key);
      if (fallback.isPresent()) {
        try {
          slot.activate(fallback.get());
        } finally {
          recordRejection(key, reason);
        }
        endProbation();
      }
    });
  }

  private void recordRejection(PluginKey key, String reason) throws IOException {
    LOG.error("plugin {} is rejected, and the previous version is used: {}", key, reason);
    files.writeRejection(apply(new ProbationEvent.Rejected(key, reason)).rejection().orElseThrow());
  }

  private void endProbation() throws IOException {
    apply(new ProbationEvent.Ended());
    slot.retireInactive();
    files.deleteProbation();
    files.resetLoads();
  }

  private void onFault(LoadedPlugin plugin, String operation, RuntimeException fault) {
    PluginKey key = plugin.key();
    faults.record(key, operation, fault);
    String reason = PluginFaults.describe(operation, fault);
    if (fallbackOf(key).isPresent()) {
      // A version without a working probe could never be verified.
      if (operation.equals("probe")
          || fallbackOf(key).filter(fallback -> faults.hasFailed(fallback, operation)).isEmpty()) {
        // The holder of the lock may be waiting for this very call.
        Thread.ofVirtual().name("plugin-rejection").start(() -> reject(key, reason));
      }
    } else if (plugin.faults(operation) >= REPORTED_FAULTS) {
      apply(new ProbationEvent.KeepsFailing(key, reason));
      publish();
    }
  }

  /**
   * Rejects a version whose calls hang, and ends what has expired. It is called every few seconds.
   */
  public void checkDeadlines() {
    if (changing.isLocked() || state().isIdle()) {
      return;
    }
    change(() -> {
      Status status = board.latest().value();
      // A hung engine may block the calls of any version.
      slot.active()
          .filter(plugin ->
              fallbackOf(plugin.key()).isPresent()
                  && (status.ready() || status.process().pid() == 0))
          .ifPresent(this::rejectIfHung);
      applyAndDeleteFiles(new ProbationEvent.TimePassed(status.process().pid() != 0));
      if (state().probationInFirstHour(clock.instant()).isEmpty()) {
        slot.retireInactive();
      }
    });
  }

  private void rejectIfHung(ActivePlugin plugin) {
    PluginFaults.hungCalls(plugin.plugin())
        .findFirst()
        .ifPresent(call -> {
          PluginFaults.logHang(call);
          reject(
              plugin.key(), PluginFaults.describeHang(call.operation(), PluginFaults.HANG_TIMEOUT));
        });
  }

  /**
   * Whether a replaced version still blocks one of the agent's threads or uses the CPU, which only
   * a new process ends.
   */
  public boolean needsNewAgent() {
    return slot.loaded().stream()
        .filter(plugin -> plugin.phase() == PluginPhase.DRAINING)
        .flatMap(PluginFaults::hungCalls)
        .anyMatch(call -> !AbandonableCall.isHarmless(call.thread()));
  }

  private void change(Change change) {
    changing.lock();
    try {
      change.run();
    } catch (IOException | RuntimeException e) {
      LOG.error("cannot update the plugin's probation", e);
    } finally {
      publish();
      changing.unlock();
    }
  }

  private ProbationState apply(ProbationEvent event) {
    return state.updateAndGet(current -> current.after(event, clock.instant()));
  }

  /** Also deletes the files of what the event ends. The caller holds the lock. */
  private void applyAndDeleteFiles(ProbationEvent event) throws IOException {
    ProbationState before = state();
    ProbationState after = apply(event);
    if (before.rejection().isPresent() && after.rejection().isEmpty()) {
      files.deleteRejection();
    }
    if (before.stableAt().isPresent() && after.stableAt().isEmpty()) {
      files.resetLoads();
    }
  }

  private ProbationState state() {
    return Objects.requireNonNull(state.get());
  }

  private Phase enginePhase() {
    return board.latest().value().process().phase();
  }

  private void publish() {
    board.update(status -> status.withProbation(state().report(slot::uses, clock.instant())));
  }
}
