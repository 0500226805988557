package io.upm.agent.supervise;

import io.upm.agent.config.ConfigApplier;
import io.upm.agent.config.LiveConfig;
import io.upm.agent.config.ServedConfig;
import io.upm.agent.engine.EngineRun;
import io.upm.agent.supervise.EngineSituation.Config;
import io.upm.host.plugin.PluginFault;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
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
  private static final Duration AGAIN = Duration.ofSeconds(30);

  /** Interval between checks for settings that were changed directly in the engine. */
  private static final Duration LOOK = Duration.ofSeconds(60);

  private final ConfigApplier applier;
  private final LiveConfig live;
  private final ServedConfig served;
  private EngineTarget.@Nullable Key tried;
  private String digest = "";
  private String checked = "";
  private String refused = "";
  private long againNanos = Long.MAX_VALUE;
  private @Nullable Compared compared;
  private List<String> drift = List.of();
  private long driftNanos;
  private boolean driftKnown;

  /** The cached pending changes for one run and configuration. */
  private record Compared(
      EngineRun run, String digest, EngineTarget.@Nullable Key key, LiveConfig.Pending pending) {}

  ConfigState(Parts parts) {
    this.applier = parts.configs();
    this.live = parts.live();
    this.served = parts.served();
  }

  /** Loads the configuration that a previous agent activated. */
  void recover() throws IOException {
    digest = applier.inForce().orElse("");
  }

  Config of(EngineTarget target, long nowNanos) {
    if (!target.key().equals(tried) || nowNanos >= againNanos) {
      return Config.DUE;
    }
    if (!refused.isEmpty()) {
      return digest.isEmpty() ? Config.REFUSED : Config.LAST_GOOD;
    }
    return checked.equals(digest) ? Config.GOOD : Config.UNCHECKED;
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
      EngineTarget target, boolean askable, Optional<EngineRun> run, boolean answers, long nowNanos)
      throws IOException {
    tried = target.key();
    againNanos = Long.MAX_VALUE;
    if (run.isPresent() && answers) {
      served.note(run.get().start().configDigest());
    }
    try {
      String before = digest;
      digest =
          applier.apply(
              target.plugin(),
              target.document(),
              target.instance(),
              new Present(target, askable, run, answers));
      checked = askable ? digest : checked;
      refused = "";
      if (!digest.equals(before)) {
        LOG.info("configuration {} is active", digest.substring(0, 12));
        // The drift was measured against the previous configuration.
        drift = List.of();
      }
      forgetOthers(run);
      driftKnown = false;
    } catch (PluginException e) {
      refused = String.valueOf(e.getMessage());
      if (digest.isEmpty()) {
        throw e;
      }
      if (run.isPresent() && e.kind() == PluginException.Kind.USER) {
        putBack(run.get());
      }
      if (askable) {
        putBackServed(target);
      }
      LOG.warn("keeping the last good configuration: {}", refused);
      if (e.kind() != PluginException.Kind.USER) {
        againNanos = nowNanos + AGAIN.toNanos();
      }
    }
  }

  /** The engine and data that a desired configuration is applied to. */
  private final class Present implements ConfigApplier.Served {
    private final EngineTarget target;
    private final boolean data;
    private final Optional<EngineRun> run;
    private final boolean answers;

    Present(EngineTarget target, boolean data, Optional<EngineRun> run, boolean answers) {
      this.target = target;
      this.data = data;
      this.run = run;
      this.answers = answers;
    }

    @Override
    public boolean runsWith(String wanted) throws IOException {
      return run.isPresent() && answers && live.has(run.get(), wanted);
    }

    @Override
    public void judge(String wanted) throws IOException {
      List<Problem> problems = data ? problems(target, wanted) : List.of();
      if (!problems.isEmpty()) {
        throw PluginException.user(
            problems.stream().map(Problem::sentence).collect(Collectors.joining("; ")));
      }
    }

    @Override
    public boolean isAsked(String wanted) {
      String running = run.map(by -> by.start().configDigest()).orElse("");
      return data && !wanted.equals(running) && !wanted.equals(checked);
    }

    @Override
    public void bring(String wanted) throws IOException {
      if (run.isPresent() && answers) {
        live.bring(target.plugin(), target.instance(), run.get(), wanted);
      }
    }
  }

  private List<Problem> problems(EngineTarget target, String wanted) throws IOException {
    return served.problems(target.plugin(), target.instance(), wanted);
  }

  /**
   * Reverts a configuration that an older agent activated without checking it against the data. The
   * engine could not restart with it.
   */
  private void putBackServed(EngineTarget target) throws IOException {
    Optional<String> proven = served.digest();
    if (proven.isPresent() && !problems(target, digest).isEmpty()) {
      digest = proven.get();
      applier.putInForce(digest);
    }
  }

  /** Forgets the verified configuration, because the data may have been replaced. */
  void dataChanged() {
    try {
      served.forget();
    } catch (IOException e) {
      LOG.warn("cannot delete the record of the verified configuration", e);
    }
  }

  /**
   * Handles the first answer of a run. Its configuration is compatible with the data, and changes
   * made during its start can now be applied.
   */
  void engineAnswers(EngineRun by) throws IOException {
    if (!by.start().configDigest().equals(digest)) {
      tried = null;
    }
    served.note(by.start().configDigest());
  }

  /**
   * Reverts a configuration that was activated while the engine was starting, and that it then
   * refused.
   */
  private void putBack(EngineRun run) throws IOException {
    Set<String> has = live.digests(run);
    if (has.size() == 1 && !has.contains(digest)) {
      digest = has.iterator().next();
      applier.putInForce(digest);
    }
  }

  private void forgetOthers(Optional<EngineRun> run) throws IOException {
    var used = new HashSet<String>();
    served.digest().ifPresent(used::add);
    if (run.isPresent()) {
      used.add(run.get().start().configDigest());
      used.addAll(live.digests(run.get()));
    }
    applier.forgetOthers(used);
  }

  /** Returns the changes that need a restart of the running engine. */
  LiveConfig.Pending pending(Optional<EngineTarget> target, EngineRun run) {
    Compared last = compared;
    EngineTarget.Key key = target.map(EngineTarget::key).orElse(null);
    if (last != null
        && last.run().equals(run)
        && last.digest().equals(digest)
        && (key == null || key.equals(last.key()))) {
      return last.pending();
    }
    LiveConfig.Pending found = compare(target, run);
    compared = new Compared(run, digest, key, found);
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
  void lookForDrift(EngineTarget target, long nowNanos) {
    if (driftKnown && nowNanos - driftNanos < LOOK.toNanos()) {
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

  void engineEnded() {
    drift = List.of();
    driftKnown = false;
  }

  String digest() {
    return digest;
  }

  /** Returns the revision of the last document that was rendered, or 0 before the first. */
  long revision() {
    EngineTarget.Key last = tried;
    return last == null ? 0 : last.revision();
  }

  String refused() {
    return refused;
  }
}
