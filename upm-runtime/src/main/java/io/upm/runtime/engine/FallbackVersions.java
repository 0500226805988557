package io.upm.runtime.engine;

import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.PluginPhase;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Provides the version that a plugin on probation is compared with. It is loaded only when needed,
 * and retired with the probation. Thread-safe.
 */
public final class FallbackVersions {
  private final Consumer<PluginEngine> retireIfInactive;
  private final Map<String, Probation> probations = new ConcurrentHashMap<>();
  private final Map<String, PluginEngine> loaded = new HashMap<>();

  /** A new build, and the one that a rollback would activate. */
  public record Probation(PluginKey candidate, PluginKey fallback) {}

  FallbackVersions(Consumer<PluginEngine> retireIfInactive) {
    this.retireIfInactive = retireIfInactive;
  }

  /** Starts or continues a probation. It must precede the candidate's activation. */
  public void begin(Probation probation) {
    probations.put(probation.candidate().id(), probation);
  }

  /**
   * Ends a plugin's probation, unless it is this one. It must follow the activation, which may be
   * that of the fallback.
   */
  public synchronized void endUnless(String id, Optional<Probation> current) {
    if (current.isEmpty()) {
      probations.remove(id);
    }
    PluginEngine engine = loaded.get(id);
    if (engine != null && !current.map(Probation::fallback).equals(Optional.of(engine.plugin()))) {
      loaded.remove(id);
      retireIfInactive.accept(engine);
    }
  }

  public boolean isOnProbation(PluginKey build) {
    return probationOf(build).isPresent();
  }

  /**
   * Returns the previous version, or empty if this one is not on probation or that one is
   * unavailable.
   */
  public synchronized Optional<PluginEngine> load(PluginEngine candidate) {
    String id = candidate.plugin().id();
    Optional<PluginEngine> fallback =
        probationOf(candidate.plugin())
            .map(Probation::fallback)
            .flatMap(key ->
                Optional.ofNullable(loaded.get(id))
                    .filter(known ->
                        known.plugin().equals(key) && known.loaded().phase() == PluginPhase.ACTIVE)
                    .or(() -> candidate.siblings().load(candidate.descriptor().engine(), key)));
    fallback.ifPresent(engine -> loaded.put(id, engine));
    return fallback;
  }

  private Optional<Probation> probationOf(PluginKey build) {
    return Optional.ofNullable(probations.get(build.id()))
        .filter(one -> one.candidate().equals(build));
  }
}
