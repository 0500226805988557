package io.upm.runtime.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Conditions;
import io.upm.api.PluginPackageSpec;
import io.upm.api.PluginPackageStatus;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.definition.CrdCompatibility;
import io.upm.runtime.engine.PluginLoadCheck.Result;
import io.upm.runtime.plugin.DecideRollback.Rollback;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.rollout.RolloutProgress;
import io.upm.runtime.rollout.RolloutVerdict;
import io.upm.runtime.rollout.UnitFinding;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides which build of a plugin becomes active. Has no side effects.
 *
 * <ol>
 *   <li>An invalid or suspended spec changes nothing.
 *   <li>A build that fails soon after its activation is rolled back; see {@link DecideRollback}.
 *   <li>The active build stays until the desired one is downloaded, verified and allowed.
 *   <li>Only one plugin may provide an engine, and the first one stays.
 *   <li>A build is not allowed if it does not support the engine version of a UnitSet that follows
 *       the plugin.
 *   <li>A build is not allowed if it narrows one of its CRDs. The exception is a build that was
 *       active before; the CRD then stays unchanged.
 *   <li>If the spec asks for a canary, that comes first; see {@link DecideCanary}.
 *   <li>A new build is not allowed if it would make a valid UnitSet invalid.
 *   <li>The Plugin is ready when all reachable units work with the build, except in a namespace
 *       that is held back.
 * </ol>
 */
final class DecidePlugin {
  static final String FETCHING = "Fetching";
  static final String ROLLING_OUT = "RollingOut";
  static final String IN_USE = "EngineVersionInUse";

  /** The maximum number of items that one message lists. */
  private static final int MAX_LISTED = 3;

  private static final int MIB = 1 << 20;

  private final PluginView view;
  private final PluginPackageSpec spec;

  private DecidePlugin(PluginView view) {
    this.view = view;
    this.spec = view.plugin().getSpec();
  }

  static PluginDecision decide(PluginView view) {
    return new DecidePlugin(view).decide();
  }

  private PluginDecision decide() {
    if (!view.problems().isEmpty()) {
      return notReady(
          "InvalidSpec",
          view.problems().stream().map(Problem::sentence).collect(Collectors.joining("; ")));
    }
    Optional<Rollback> rollback = DecideRollback.decide(view);
    if (rollback.isPresent()) {
      return DecideRollback.rolledBack(view, rollback.get());
    }
    if (view.fulfilled()) {
      return whenSpecIsCurrent();
    }
    if (DecideRollback.rolledBack(view.plugin())) {
      return DecideRollback.rolledBack(view.plugin(), DecideRollback.reason(view.plugin()));
    }
    if (spec.suspended()) {
      return notReady(
          "Suspended", "spec.suspend is true: version %s is not fetched".formatted(spec.version()));
    }
    return switch (view.desired().orElseThrow()) {
      case PluginDownloads.State.Running running -> whileFetching(running);
      case PluginDownloads.State.Refused refused ->
          notReady(refused.reason().word(), refused.sentence());
      case PluginDownloads.State.Ready ready -> onVerified(ready.verified());
    };
  }

  /** The status already names the desired build, which may not be active yet. */
  private PluginDecision whenSpecIsCurrent() {
    PluginPackageStatus status = view.plugin().getStatus();
    String digest = DesiredBuilds.bare(String.valueOf(status.digest()));
    if (view.isActive(digest)) {
      return whenActive(view.callsOf(digest));
    }
    return view.active()
        .map(state ->
            switch (state) {
              case PluginDownloads.State.Running running -> whileFetching(running);
              case PluginDownloads.State.Refused refused ->
                  notReady(refused.reason().word(), refused.sentence());
              case PluginDownloads.State.Ready ready -> activating();
            })
        .orElseGet(this::activating);
  }

  private PluginDecision whenActive(PluginView.Calls calls) {
    RolloutProgress agents = calls.agents();
    RolloutVerdict verdict = agents.verdict();
    Optional<String> failure = verdict.failureForAll();
    List<UnitFinding> pending = agents.pendingUnlessHeldBack();
    boolean mayFailSoon =
        calls.suspicion().undecided()
            && calls.failureOnProbation().isEmpty()
            && DecideRollback.isOnProbation(view.plugin(), view.now());
    if (wasRolledOut() || (failure.isEmpty() && pending.isEmpty() && !mayFailSoon)) {
      String exception =
          verdict instanceof RolloutVerdict.HeldBack held
              ? ", but namespace %s is held back: %s".formatted(held.namespace(), held.reason())
              : "";
      return PluginDecision.of(
          Conditions.TRUE,
          "Serving",
          "version %s is active%s".formatted(spec.version(), exception));
    }
    if (failure.isPresent()) {
      return notReady(
              "RolloutHalted",
              "no further unit gets version %s: %s".formatted(spec.version(), failure.get()))
          .awaiting(
              "the spec changes",
              "set a fixed version in spec.version, or run: upm plugin rollback " + view.id());
    }
    return PluginDecision.of(
            Conditions.UNKNOWN,
            ROLLING_OUT,
            "%d of %d units have version %s; %s"
                .formatted(
                    agents.done().size(),
                    agents.done().size() + pending.size(),
                    spec.version(),
                    pending.stream()
                        .findFirst()
                        .map(UnitFinding::description)
                        .orElse("a call in the runtime is being rechecked")))
        .awaiting(
            "all reachable units work with version " + spec.version(),
            "if a unit makes no progress, run upm status for its UnitSet");
  }

  /** A unit that is created or returns later doesn't start the rollout again. */
  private boolean wasRolledOut() {
    PluginPackageStatus status = view.plugin().getStatus();
    return Conditions.isTrue(status.conditions(), PluginReport.READY);
  }

  /** Refuses a build under which these objects would be invalid. */
  static PluginDecision invalidating(PluginView view, List<String> findings) {
    return notReady(
            "InvalidatesSets",
            "version %s is not activated, because it can't manage %s"
                .formatted(view.plugin().getSpec().version(), abbreviate(findings, "; ")))
        .awaiting(
            "every valid UnitSet that follows the plugin is valid with that version too",
            "change those UnitSets, pin the plugin's current version in their spec.plugin.version, or set another version in spec.version");
  }

  private PluginDecision activating() {
    return PluginDecision.of(
            Conditions.UNKNOWN,
            "Activating",
            "version %s is being activated".formatted(spec.version()))
        .awaiting("version %s is active".formatted(spec.version()), "");
  }

  private PluginDecision whileFetching(PluginDownloads.State.Running running) {
    String source = PluginSource.of(spec.source(), spec.version()).text();
    if (running.lastError().isPresent()) {
      return notReady(
              "FetchFailed", "%s can't be fetched: %s".formatted(source, running.lastError().get()))
          .awaiting("%s can be read".formatted(source), "check the source, or correct spec.source");
    }
    String progress =
        running.bytes() == 0
            ? ""
            : running.total() > 0
                ? ": %d of %d MiB".formatted(toMib(running.bytes()), toMib(running.total()))
                : ": %d MiB".formatted(toMib(running.bytes()));
    return PluginDecision.of(
            Conditions.UNKNOWN, FETCHING, "%s is being fetched%s".formatted(source, progress))
        .awaiting("%s is downloaded".formatted(source), "");
  }

  private static long toMib(long bytes) {
    return (bytes + MIB - 1) / MIB;
  }

  private PluginDecision onVerified(VerifiedBuild verified) {
    Result declared = verified.findings().orElseThrow();
    Optional<PluginKey> other =
        Optional.ofNullable(view.engines().get(declared.engine()))
            .filter(key -> !key.id().equals(view.id()));
    if (other.isPresent()) {
      return notReady(
              "EngineTaken",
              "engine %s is already provided by plugin %s"
                  .formatted(declared.engine(), other.get()))
          .awaiting(
              "no other plugin provides engine %s".formatted(declared.engine()),
              "remove plugin %s, or this one".formatted(other.get().id()));
    }
    List<UnitSetUse> unsupported =
        view.uses().stream()
            .filter(use -> use.engine().equals(declared.engine()) && use.followsActiveVersion())
            .filter(use -> !supports(declared, use.engineVersion()))
            .toList();
    if (!unsupported.isEmpty()) {
      return unsupported(declared, unsupported);
    }
    List<String> narrowing = wasActiveBefore(verified) ? List.of() : narrowing(declared);
    if (!narrowing.isEmpty()) {
      return narrowing(narrowing);
    }
    return DecideCanary.decide(view, verified)
        .orElseGet(() -> activating().withActivation(verified));
  }

  private boolean wasActiveBefore(VerifiedBuild verified) {
    String digest = DesiredBuilds.prefixed(verified.archive().key().digest());
    return DesiredBuilds.entries(view.plugin()).stream()
        .anyMatch(one -> one.digest().equals(digest));
  }

  private List<String> narrowing(Result declared) {
    var found = new ArrayList<String>();
    for (JsonNode live : view.definitions()) {
      String kind = live.path("spec").path("names").path("kind").asText();
      Optional<JsonNode> next =
          declared.definitions().stream()
              .filter(one -> CrdCompatibility.name(one).equals(CrdCompatibility.name(live)))
              .findFirst();
      if (next.isEmpty()) {
        found.add("kind %s is removed".formatted(kind));
      } else {
        CrdCompatibility.breakingChanges(live, next.get())
            .forEach(what -> found.add("%s: %s".formatted(kind, what)));
      }
    }
    return found;
  }

  private PluginDecision narrowing(List<String> narrowing) {
    return notReady(
            "NarrowsKind",
            ("version %s of the plugin narrows its CRDs, so existing objects may become"
                    + " invalid: %s")
                .formatted(spec.version(), abbreviate(narrowing, "; ")))
        .awaiting(
            "the spec selects a version of the plugin that accepts everything that is"
                + " accepted now",
            "set another version in spec.version, or ask the plugin's author for one"
                + " that narrows no CRD");
  }

  private static String abbreviate(List<String> all, String separator) {
    String named = all.stream().limit(MAX_LISTED).collect(Collectors.joining(separator));
    return all.size() > MAX_LISTED
        ? "%s and %d more".formatted(named, all.size() - MAX_LISTED)
        : named;
  }

  /** An invalid engine version is the UnitSet's problem, not the plugin's. */
  private static boolean supports(Result declared, String version) {
    try {
      EngineVersion parsed = EngineVersion.parse(version);
      // While no plugin is active, a version lacks its edition's qualifier.
      return declared.series().stream()
          .filter(series ->
              parsed.qualifier().isEmpty() || parsed.qualifier().equals(series.since().qualifier()))
          .anyMatch(series ->
              parsed.compareTo(series.since()) >= 0 && parsed.compareTo(series.until()) < 0);
    } catch (IllegalArgumentException e) {
      return true;
    }
  }

  private PluginDecision unsupported(Result declared, List<UnitSetUse> unsupported) {
    List<String> sets =
        unsupported.stream()
            .map(use -> "%s (%s)".formatted(use.fullName(), use.engineVersion()))
            .toList();
    return notReady(
            IN_USE,
            "version %s of the plugin doesn't support the %s version of UnitSets %s"
                .formatted(spec.version(), declared.engine(), abbreviate(sets, ", ")))
        .awaiting(
            "the plugin supports the engine version of every UnitSet that follows it",
            "upgrade those databases first, or pin the plugin's current version in"
                + " their spec.plugin.version");
  }

  private static PluginDecision notReady(String reason, String message) {
    return PluginDecision.of(Conditions.FALSE, reason, message);
  }
}
