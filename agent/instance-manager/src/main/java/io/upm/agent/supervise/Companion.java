package io.upm.agent.supervise;

import io.upm.agent.engine.DetachedEngine;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.supervise.EngineSituation.DesiredState;
import io.upm.host.plugin.PluginDrainedException;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.instance.StopRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supervises the companion, a second process that a plugin may run next to the engine. It runs from
 * the engine's first start on, even while the engine is down. Its failures never affect the engine.
 * Not thread-safe.
 */
final class Companion {
  private static final Logger LOG = LoggerFactory.getLogger(Companion.class);

  private final DetachedEngine process;
  private @Nullable EngineRun run;
  private long sinceNanos;
  private boolean stopping;

  /** The document revision for which the plugin was last asked for a companion. */
  private long revision;

  private RestartBackoff backoff = RestartBackoff.none(System.nanoTime());

  Companion(DetachedEngine process) {
    this.process = process;
  }

  /** Adopts the process that a previous agent started. */
  void recover(long nowNanos) throws IOException {
    run = process.find().orElse(null);
    sinceNanos = nowNanos;
  }

  boolean awaitsRestart(long nowNanos) {
    return run == null && backoff.isDelaying(nowNanos);
  }

  boolean hasEnded() {
    EngineRun current = run;
    return current != null && !process.exists(current);
  }

  /**
   * Runs or stops the companion to match the engine's desired state. When the container terminates,
   * it keeps running until the engine has stopped, because others may depend on it.
   *
   * @param step the step that was just performed for the engine
   * @param target the document and plugin; empty before the engine's first start
   */
  void reconcile(
      EngineStep step, DesiredState desired, Optional<EngineTarget> target, long nowNanos) {
    if (desired == DesiredState.STOPPED || step == EngineStep.FINISH) {
      stop(nowNanos);
    } else if (desired != DesiredState.END) {
      target.ifPresent(current -> ensureRunning(current, nowNanos));
    }
  }

  /** Starts or restarts the companion, or stops it if the plugin no longer wants one. */
  private void ensureRunning(EngineTarget target, long nowNanos) {
    checkForExit(nowNanos);
    boolean upToDate = revision == target.document().revision();
    if (run != null && (upToDate || stopping) || run == null && backoff.isDelaying(nowNanos)) {
      return;
    }
    try {
      Optional<ProcessSpec> spec =
          target
              .plugin()
              .lifecycle()
              .call(
                  "companion",
                  lifecycle -> Objects.requireNonNull(lifecycle.companion(target.instance())));
      revision = target.document().revision();
      if (run != null) {
        if (spec.isEmpty()) {
          stop(nowNanos);
        }
      } else if (spec.isPresent()) {
        EngineRun started = process.start(spec.get(), "");
        run = started;
        sinceNanos = nowNanos;
        LOG.info("started the companion process with pid {}", started.pid());
      }
    } catch (PluginDrainedException e) {
      LOG.debug("the plugin was replaced: {}", e.getMessage());
    } catch (PluginException | PluginFault | IOException e) {
      LOG.warn("cannot start the companion process: {}", e.getMessage());
      backoff = backoff.afterFailure(nowNanos);
    }
  }

  /** Sends SIGTERM, once. */
  private void stop(long nowNanos) {
    checkForExit(nowNanos);
    if (run == null || stopping) {
      return;
    }
    try {
      process.signal(StopRequest.Signal.TERM);
      stopping = true;
    } catch (IOException e) {
      LOG.warn("cannot stop the companion process: {}", e.getMessage());
    }
  }

  private void checkForExit(long nowNanos) {
    EngineRun current = run;
    if (current == null || process.exists(current)) {
      return;
    }
    String how = process.consumeExitDescription(current);
    if (!stopping) {
      LOG.warn("the companion process {}", how);
      backoff = backoff.afterCrash(nowNanos, Duration.ofNanos(nowNanos - sinceNanos));
    }
    run = null;
    stopping = false;
  }
}
