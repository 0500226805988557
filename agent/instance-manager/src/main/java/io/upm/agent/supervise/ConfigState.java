package io.upm.agent.supervise;

import io.upm.agent.config.ConfigApplier;
import io.upm.agent.config.LiveConfig;
import io.upm.agent.config.VerifiedConfig;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.plugin.EngineTarget;
import io.upm.agent.supervise.EngineSituation.Config;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the active configuration and the result of applying the desired one. Not thread-safe. */
final class ConfigState {
  private static final Logger LOG = LoggerFactory.getLogger(ConfigState.class);

  /**
   * Delay before a check that could not run is retried. The last good configuration stays active
   * meanwhile.
   */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

  /** Interval between checks for settings that were changed directly in the engine. */
  private static final Duration DRIFT_CHECK_INTERVAL = Duration.ofSeconds(60);

  private final ConfigApplier applier;
  private final LiveConfig live;
  private final VerifiedConfig verified;
  private final PluginProbation probation;
  private EngineTarget.@Nullable Key lastAttempt;
  private @Nullable EngineTarget lastAccepted;
  private String digest = "";
  private String checkedDigest = "";
  private String refused = "";
  private long retryAtNanos = Long.MAX_VALUE;
  private @Nullable CachedComparison cachedComparison;
  private List<String> drift = List.of();
  private long driftNanos;
  private boolean driftKnown;

  /** The cached pending changes for one run and configuration. */
  private record CachedComparison(
      EngineRun run, String digest, EngineTarget.@Nullable Key key, LiveConfig.Pending pending) {}

  ConfigState(SupervisorDependencies parts) {
    this.applier = parts.configs();
    this.live = parts.live();
    this.verified = parts.verified();
    this.probation = parts.probation();
  }

  /** Loads the configuration that a previous agent activated. */
  void recover() throws IOException {
    digest = applier.activeDigest().orElse("");
  }

  Config of(EngineTarget target, long nowNanos) {
    if (!target.key().equals(lastAttempt) || nowNanos >= retryAtNanos) {
      return Config.DUE;
    }
    if (!refused.isEmpty()) {
      return digest.isEmpty() ? Config.REFUSED : Config.LAST_GOOD;
    }
    return checkedDigest.equals(digest) ? Config.GOOD : Config.UNCHECKED;
  }

  /**
   * Activates the target's configuration, or keeps the last good one.
   *
   * @param initialized whether the volume is initialized, so that the engine can validate the
   *     configuration
   * @param run the running engine, if any
   * @param responding whether it responds, so that changes can be applied live
   * @throws PluginException if the configuration is refused and there is no other
   */
  void apply(
      EngineTarget target,
      boolean initialized,
      Optional<EngineRun> run,
      boolean responding,
      long nowNanos)
      throws IOException {
    lastAttempt = target.key();
    retryAtNanos = Long.MAX_VALUE;
    // A plugin may learn only while it applies a parameter that it needs a restart.
    cachedComparison = null;
    if (run.isPresent() && responding) {
      verified.record(run.get().start().configDigest());
    }
    EngineVersion version = target.instance().version();
    if (run.isPresent()) {
      applier.recordAcceptance(version);
    }
    try {
      String before = digest;
      digest =
          applier.apply(
              target.plugin(),
              target.document(),
              target.instance(),
              new CurrentEngineView(target, initialized, run, responding));
      if (initialized) {
        checkedDigest = digest;
        applier.recordAcceptance(version);
      }
      lastAccepted = target;
      refused = "";
      if (!digest.equals(before)) {
        LOG.info("configuration {} is active", digest.substring(0, 12));
        // The drift was measured against the previous configuration.
        drift = List.of();
      }
      deleteUnused(run);
      driftKnown = false;
    } catch (PluginException e) {
      refused = String.valueOf(e.getMessage());
      // A new version may convert the data before it fails on a configuration of the old one.
      if (!applier.isAcceptedBy(version)) {
        digest = "";
      }
      if (digest.isEmpty()) {
        throw e;
      }
      if (run.isPresent() && e.kind() == PluginException.Kind.USER) {
        revertToRunning(run.get());
      }
      if (initialized) {
        revertToVerified(target);
      }
      LOG.warn("keeping the last good configuration: {}", refused);
      if (e.kind() != PluginException.Kind.USER) {
        retryAtNanos = nowNanos + RETRY_INTERVAL.toNanos();
      } else if (wasAcceptedByOtherPlugin(target)) {
        probation.reject(target.plugin().key(), "its configuration is refused: " + refused);
      }
    }
  }

  /** Checks the target in a Pod without data. An obstacle is reported like a refusal. */
  void checkUpgrade(EngineTarget target, EngineVersion from, long nowNanos) throws IOException {
    try {
      // The engine's own check may read the active files, so it follows the activation.
      apply(target, /* initialized= */ false, Optional.empty(), /* responding= */ false, nowNanos);
      apply(target, /* initialized= */ true, Optional.empty(), /* responding= */ false, nowNanos);
      if (refused.isEmpty()) {
        target
            .plugin()
            .lifecycle()
            .run("checkUpgrade", lifecycle -> lifecycle.checkUpgrade(target.instance(), from));
      }
    } catch (PluginException | PluginFault | IOException e) {
      LOG.warn("the upgrade check has failed: {}", e.getMessage());
      String remedy =
          refused.startsWith(ConfigApplier.ENGINE_REFUSES)
              ? ". Correct or remove that setting in spec.parameters"
              : "";
      refused = e.getMessage() + remedy;
      digest = "";
    }
  }

  private boolean wasAcceptedByOtherPlugin(EngineTarget target) {
    EngineTarget last = lastAccepted;
    return last != null
        && !last.plugin().key().equals(target.plugin().key())
        && last.instance().equals(target.instance())
        && last.document().parameters().equals(target.document().parameters());
  }

  /** The engine and data that a desired configuration is applied to. */
  private final class CurrentEngineView implements ConfigApplier.EngineView {
    private final EngineTarget target;
    private final boolean hasData;
    private final Optional<EngineRun> run;
    private final boolean responding;

    CurrentEngineView(
        EngineTarget target, boolean hasData, Optional<EngineRun> run, boolean responding) {
      this.target = target;
      this.hasData = hasData;
      this.run = run;
      this.responding = responding;
    }

    @Override
    public boolean runsWith(String desiredDigest) throws IOException {
      return run.isPresent() && responding && live.runsWith(run.get(), desiredDigest);
    }

    @Override
    public void checkAgainstData(String desiredDigest) throws IOException {
      List<Problem> problems = hasData ? problems(target, desiredDigest) : List.of();
      if (!problems.isEmpty()) {
        throw PluginException.user(
            problems.stream().map(Problem::sentence).collect(Collectors.joining("; ")));
      }
    }

    @Override
    public boolean needsEngineCheck(String desiredDigest) {
      String running = run.map(engineRun -> engineRun.start().configDigest()).orElse("");
      return hasData && !desiredDigest.equals(running) && !desiredDigest.equals(checkedDigest);
    }

    @Override
    public void applyLive(String desiredDigest) throws IOException {
      if (run.isPresent() && responding) {
        live.applyToEngine(target.plugin(), target.instance(), run.get(), desiredDigest);
      }
    }
  }

  private List<Problem> problems(EngineTarget target, String desiredDigest) throws IOException {
    return verified.problems(target.plugin(), target.instance(), desiredDigest);
  }

  /**
   * Reverts a configuration that an older agent activated without checking it against the data. The
   * engine could not restart with it.
   */
  private void revertToVerified(EngineTarget target) throws IOException {
    Optional<String> verifiedDigest = verified.digest();
    if (verifiedDigest.isPresent() && !problems(target, digest).isEmpty()) {
      digest = verifiedDigest.get();
      applier.activate(digest);
    }
  }

  /** Forgets the verified configuration, because the data may have been replaced. */
  void onDataChanged() {
    try {
      verified.clear();
    } catch (IOException e) {
      LOG.warn("cannot delete the record of the verified configuration", e);
    }
  }

  /**
   * Handles the first answer of a run. Its configuration is compatible with the data, and changes
   * made during its start can now be applied.
   */
  void onFirstAnswer(EngineRun engineRun) throws IOException {
    if (!engineRun.start().configDigest().equals(digest)) {
      lastAttempt = null;
    }
    verified.record(engineRun.start().configDigest());
  }

  /**
   * Reverts a configuration that was activated while the engine was starting, and that it then
   * refused.
   */
  private void revertToRunning(EngineRun run) throws IOException {
    Set<String> liveDigests = live.digests(run);
    if (liveDigests.size() == 1 && !liveDigests.contains(digest)) {
      digest = liveDigests.iterator().next();
      applier.activate(digest);
    }
  }

  private void deleteUnused(Optional<EngineRun> run) throws IOException {
    var used = new HashSet<String>();
    verified.digest().ifPresent(used::add);
    if (run.isPresent()) {
      used.add(run.get().start().configDigest());
      used.addAll(live.digests(run.get()));
    }
    applier.deleteUnused(used);
  }

  /** Returns the changes that need a restart of the running engine. */
  LiveConfig.Pending pending(Optional<EngineTarget> target, EngineRun run) {
    CachedComparison last = cachedComparison;
    EngineTarget.Key key = target.map(EngineTarget::key).orElse(null);
    if (last != null
        && last.run().equals(run)
        && last.digest().equals(digest)
        && (key == null || key.equals(last.key()))) {
      return last.pending();
    }
    LiveConfig.Pending found = compare(target, run);
    cachedComparison = new CachedComparison(run, digest, key, found);
    return found;
  }

  private LiveConfig.Pending compare(Optional<EngineTarget> target, EngineRun run) {
    if (target.isPresent()) {
      try {
        return live.pending(target.get().plugin(), target.get().instance(), run, digest);
      } catch (PluginException | PluginFault e) {
        LOG.warn("the plugin cannot compare configurations: {}", e.getMessage());
      }
    }
    return new LiveConfig.Pending(!run.start().configDigest().equals(digest), List.of());
  }

  /** Checks periodically for engine settings that differ from the configuration. */
  void checkForDrift(EngineTarget target, long nowNanos) {
    if (driftKnown && nowNanos - driftNanos < DRIFT_CHECK_INTERVAL.toNanos()) {
      return;
    }
    driftKnown = true;
    driftNanos = nowNanos;
    try {
      drift = live.drift(target.plugin(), target.instance(), digest);
    } catch (PluginException | PluginFault e) {
      LOG.debug("cannot check the engine for drift: {}", e.getMessage());
    }
  }

  /** Returns the engine settings that differ from the configuration, one message each. */
  List<String> drift() {
    return drift;
  }

  void onEngineExit() {
    drift = List.of();
    driftKnown = false;
  }

  String digest() {
    return digest;
  }

  /** Returns the revision of the last document that was rendered, or 0 before the first. */
  long revision() {
    EngineTarget.Key last = lastAttempt;
    return last == null ? 0 : last.revision();
  }

  String refused() {
    return refused;
  }
}
