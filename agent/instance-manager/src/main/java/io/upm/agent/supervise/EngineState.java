package io.upm.agent.supervise;

import io.upm.agent.engine.DetachedEngine;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.report.Status;
import io.upm.agent.supervise.EngineSituation.Engine;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the current run of the engine, and whether it was signalled to stop. Not thread-safe. */
final class EngineState {
  private static final Logger LOG = LoggerFactory.getLogger(EngineState.class);
  private static final Duration SIGNAL_INTERVAL = Duration.ofSeconds(2);

  private final DetachedEngine engine;
  private @Nullable EngineRun run;
  private long sinceNanos;
  private boolean stopping;
  private StopRequest.Signal stopSignal = StopRequest.Signal.TERM;
  private long signalledNanos;
  private long deadlineNanos;
  private boolean killed;
  private boolean answered;
  private Status.Cause crashCause = Status.Cause.NONE;

  /**
   * A run that has ended.
   *
   * @param how how it ended, as a predicate for "the engine"
   * @param asked whether the stop was requested
   * @param ranFor how long this agent saw it run
   * @param answered whether it ever answered a probe
   */
  record Exit(String how, boolean asked, Duration ranFor, boolean answered) {
    /** A failed start does not count as a recovery, however long it took. */
    Duration recoveredFor() {
      return answered ? ranFor : Duration.ZERO;
    }

    /**
     * Returns the text that the status shows during the next start, which may take longer than the
     * delay before it.
     */
    String nextStartSuffix() {
      return asked || answered
          ? ""
          : " again, because it %s during its last start; its log has the error".formatted(how);
    }
  }

  EngineState(DetachedEngine engine) {
    this.engine = engine;
  }

  /** Adopts the engine that a previous agent started. */
  void recover(long nowNanos) throws IOException {
    Optional<EngineRun> found = engine.find();
    if (found.isPresent()) {
      run = found.get();
      sinceNanos = nowNanos;
      answered = engine.hasAnswered(found.get());
      LOG.info("found the running engine with pid {}", found.get().pid());
    }
  }

  /** Returns how the engine exited, if it has since the last call. */
  Optional<Exit> checkForExit(long nowNanos) {
    EngineRun current = run;
    if (current == null || engine.exists(current)) {
      return Optional.empty();
    }
    boolean asked = stopping || engine.wasKilledOnRequest(current);
    crashCause =
        !asked && engine.endedBySigkill(current) ? Status.Cause.ENGINE_KILLED : Status.Cause.NONE;
    var ended =
        new Exit(
            engine.consumeExitDescription(current),
            asked,
            Duration.ofNanos(nowNanos - sinceNanos),
            answered);
    run = null;
    stopping = false;
    killed = false;
    answered = false;
    return Optional.of(ended);
  }

  /** Why the last run crashed, as far as the agent knows. */
  Status.Cause crashCause() {
    return crashCause;
  }

  boolean hasEnded() {
    EngineRun current = run;
    return current != null && !engine.exists(current);
  }

  Engine state(long nowNanos) {
    if (run == null) {
      return Engine.ABSENT;
    }
    if (!stopping) {
      return Engine.PRESENT;
    }
    return nowNanos - deadlineNanos >= 0 ? Engine.OVERDUE : Engine.STOPPING;
  }

  void start(ProcessSpec spec, String configDigest, long nowNanos) throws IOException {
    EngineRun started = engine.start(spec, configDigest);
    run = started;
    sinceNanos = nowNanos;
    LOG.info("started the engine with pid {}", started.pid());
  }

  void stop(StopRequest request, long nowNanos) throws IOException {
    engine.signal(request.signal());
    stopping = true;
    stopSignal = request.signal();
    signalledNanos = nowNanos;
    deadlineNanos = nowNanos + request.patience().toNanos();
    LOG.info(
        "stopping the engine with signal {} and a grace period of {} s",
        request.signal(),
        request.patience().toSeconds());
  }

  /** Sends the stop signal again, unless the last one is recent. */
  void repeatStopSignal(long nowNanos) throws IOException {
    if (nowNanos - signalledNanos >= SIGNAL_INTERVAL.toNanos()) {
      signalledNanos = nowNanos;
      engine.signal(stopSignal);
    }
  }

  /** Shortens a running grace period to the budget, because the container is terminating. */
  void limitStopDeadline(Duration budget, long nowNanos) {
    if (stopping) {
      deadlineNanos = Math.min(deadlineNanos, nowNanos + budget.toNanos());
    }
  }

  void kill() throws IOException {
    if (!killed) {
      LOG.warn("killing the engine, because it did not stop in time");
      engine.kill();
      killed = true;
    }
  }

  /**
   * Records that a run has answered a probe.
   *
   * @return whether this is its first answer
   */
  boolean recordAnswer(EngineRun engineRun) throws IOException {
    boolean first = engineRun.equals(run) && !answered;
    if (first) {
      answered = true;
      engine.recordAnswer(engineRun);
    }
    return first;
  }

  boolean hasAnswered() {
    return answered;
  }

  Optional<EngineRun> run() {
    return Optional.ofNullable(run);
  }

  int starts() {
    return engine.starts();
  }
}
