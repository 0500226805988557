package io.upm.runtime.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Plugin;
import io.upm.host.archive.PluginKey;
import io.upm.host.plugin.PluginPhase;
import io.upm.runtime.engine.CircuitBreaker;
import io.upm.runtime.rollout.RolloutProgress;
import io.upm.spi.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The inputs of a decision about a Plugin.
 *
 * @param problems validation errors of its spec
 * @param fulfilled whether the active build in its status matches its spec
 * @param desired download state of the desired build; empty if there is nothing to fetch
 * @param active download state of the build that the status names as active, if any
 * @param engines the active build of each engine
 * @param builds builds that are or were in memory, by digest
 * @param definitions the cluster's CRDs for the kinds of the current and the desired build; read
 *     only when that build is about to be activated
 * @param calls call outcomes of the builds, by digest
 * @param builtIn the bundled version that is active without an object, if any
 * @param uses the existing UnitSets
 */
record PluginView(
    Plugin plugin,
    List<Problem> problems,
    boolean fulfilled,
    Optional<PluginDownloads.State> desired,
    Optional<PluginDownloads.State> active,
    Map<String, PluginKey> engines,
    Map<String, Build> builds,
    List<JsonNode> definitions,
    Map<String, Calls> calls,
    Optional<String> builtIn,
    List<UnitSetUse> uses,
    Instant now) {

  /**
   * A build in memory.
   *
   * @param misbehavior its stuck calls or excessive logging, if any
   */
  record Build(PluginPhase phase, int inFlight, Optional<String> misbehavior) {}

  /**
   * The call outcomes of a build.
   *
   * @param trip the operation that fails too often, if any
   * @param agents how it works in the units that should have it
   */
  record Calls(
      Optional<CircuitBreaker.Trip> trip,
      CircuitBreaker.CallCounts callCounts,
      CircuitBreaker.Suspicion suspicion,
      RolloutProgress agents) {
    static final Calls NONE =
        new Calls(
            Optional.empty(),
            CircuitBreaker.CallCounts.NONE,
            CircuitBreaker.Suspicion.NONE,
            RolloutProgress.NONE);

    /** Returns how the build fails in the runtime, or in agents for all namespaces. */
    Optional<String> failure() {
      return trip.map(CircuitBreaker.Trip::sentence)
          .or(() -> agents.verdict().failureForAll())
          .or(suspicion::wrongResult);
    }

    /** Also counts a single failed call, which is enough against a new version. */
    Optional<String> failureOnProbation() {
      return failure().or(suspicion::lastingFailure);
    }
  }

  String id() {
    return DesiredBuilds.id(plugin);
  }

  Calls callsOf(String digest) {
    return calls.getOrDefault(DesiredBuilds.bare(digest), Calls.NONE);
  }

  /** Returns whether this build is active for an engine. */
  boolean isActive(String digest) {
    return engines.values().stream()
        .anyMatch(key -> key.id().equals(id()) && key.digest().equals(digest));
  }
}
