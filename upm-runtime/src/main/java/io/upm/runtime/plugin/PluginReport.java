package io.upm.runtime.plugin;

import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.Conditions.DesiredCondition;
import io.upm.api.PluginPackageStatus;
import io.upm.api.PluginPackageStatus.Awaited;
import io.upm.api.PluginPackageStatus.Phase;
import io.upm.api.PluginPackageStatus.VersionStatus;
import io.upm.host.plugin.PluginPhase;
import io.upm.runtime.engine.PluginLoadCheck.Result;
import io.upm.runtime.kube.Events.Note;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.rollout.RolloutVerdict;
import io.upm.spi.engine.EngineSeries;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the status of a Plugin. Has no side effects. */
final class PluginReport {
  static final String READY = ConditionTypes.READY;
  static final String SERVING = "Serving";
  static final String HEALTHY = "Healthy";
  private static final String NAMESPACE_HELD_BACK = "NamespaceHeldBack";

  /**
   * The runtime doesn't look for the cause itself. That takes a heap dump, which would write
   * passwords to disk and pause failovers.
   */
  private static final String HOW_TO_FIND_A_LEAK =
      "To find out what keeps it in memory, test the plugin with Reloads.leaveNothing from upm-testkit.";

  /** The number of unused versions that are kept for rollbacks. */
  static final int MAX_UNUSED_VERSIONS = 3;

  private final PluginView view;
  private final PluginDecision decision;
  private final @Nullable PluginPackageStatus last;
  private final @Nullable String version;
  private final @Nullable String digest;
  private final List<VersionStatus> versions;

  PluginReport(PluginView view, PluginDecision decision) {
    this.view = view;
    this.decision = decision;
    this.last = view.plugin().getStatus();
    Optional<VersionStatus> next = decision.activate().or(decision::canary).map(this::newEntry);
    Optional<VersionStatus> active =
        decision.activate().isPresent() ? next : activeWithoutActivation();
    this.version = active.map(VersionStatus::version).orElse(null);
    this.digest = active.map(VersionStatus::digest).orElse(null);
    this.versions = listVersions(next);
  }

  private Optional<VersionStatus> activeWithoutActivation() {
    return decision.rollback().isPresent()
        ? decision.rollback().get().to()
        : DesiredBuilds.entries(view.plugin()).stream()
            .filter(one -> DesiredBuilds.isActive(view.plugin(), one))
            .findFirst();
  }

  /** Returns the versions that the status will list. */
  List<VersionStatus> versions() {
    return versions;
  }

  /**
   * @param storageProblem why a zip could not be copied into the cluster
   */
  PluginPackageStatus status(Optional<String> storageProblem) {
    Long generation = view.plugin().getMetadata().getGeneration();
    return new PluginPackageStatus(
        generation,
        version,
        digest,
        versions.stream().mapToInt(VersionStatus::unitSets).sum(),
        awaited(),
        versions,
        RolloutReport.after(view, decision),
        Conditions.merge(
            last == null ? null : last.conditions(),
            Stream.concat(
                    Stream.of(ready(), servingCondition(), healthy()),
                    storageProblem.map(PluginReport::notStored).stream())
                .toList(),
            generation,
            view.now()));
  }

  /** Lists the active version first, then the others. Only a few unused ones are kept. */
  private List<VersionStatus> listVersions(Optional<VersionStatus> next) {
    var all = new ArrayList<VersionStatus>();
    next.ifPresent(all::add);
    (last == null ? List.<VersionStatus>of() : last.versions())
        .stream()
            .filter(one -> all.stream().noneMatch(other -> other.digest().equals(one.digest())))
            .toList()
            .forEach(all::add);
    var reported = new ArrayList<VersionStatus>();
    int unused = 0;
    for (VersionStatus entry : all) {
      boolean active = entry.digest().equals(digest);
      VersionStatus refreshed = refreshed(entry, active, all);
      if (!active && refreshed.unitSets() == 0 && isSuperseded(entry)) {
        continue;
      }
      boolean used = active || refreshed.unitSets() > 0 || refreshed.phase() == Phase.DRAINING;
      unused += used ? 0 : 1;
      if (used || unused <= MAX_UNUSED_VERSIONS) {
        reported.add(active ? 0 : reported.size(), refreshed);
      }
    }
    return reported;
  }

  /**
   * Only the last rollout records that a build has not passed. After it, the build would look like
   * a target for a rollback.
   */
  private boolean isSuperseded(VersionStatus entry) {
    PluginPackageStatus.Rollout before = DecideRollback.rollout(view.plugin());
    PluginPackageStatus.Rollout after = RolloutReport.after(view, decision);
    return before != null
        && before.phase() != PluginPackageStatus.RolloutPhase.PROMOTED
        && before.digest().equals(entry.digest())
        && (after == null || !after.digest().equals(entry.digest()));
  }

  private VersionStatus newEntry(VerifiedBuild verified) {
    Result declared = verified.findings().orElseThrow();
    return new VersionStatus(
        verified.archive().key().version(),
        DesiredBuilds.prefixed(verified.archive().key().digest()),
        PluginSource.of(view.plugin().getSpec().source(), verified.archive().key().version())
            .text(),
        Phase.VERIFIED,
        declared.requires(),
        declared.engine(),
        declared.series().stream().map(EngineSeries::name).toList(),
        verified.signedBy().orElse(null),
        verified.archive().tck().sentence(),
        0,
        null,
        null,
        null);
  }

  private VersionStatus refreshed(VersionStatus entry, boolean active, List<VersionStatus> all) {
    String digest = DesiredBuilds.bare(entry.digest());
    Optional<PluginView.Build> build = Optional.ofNullable(view.builds().get(digest));
    Phase phase = phase(entry, active, build);
    return new VersionStatus(
        entry.version(),
        entry.digest(),
        entry.source(),
        phase,
        entry.apiRange(),
        entry.engine(),
        entry.engineVersions(),
        entry.signedBy(),
        entry.tck(),
        unitSets(entry, active, all),
        phase == Phase.DRAINING ? build.map(PluginView.Build::inFlight).orElse(null) : null,
        phase == Phase.LEAKED ? HOW_TO_FIND_A_LEAK : null,
        build.flatMap(PluginView.Build::misbehavior).orElse(null));
  }

  private Phase phase(VersionStatus entry, boolean active, Optional<PluginView.Build> build) {
    if (build.isPresent()) {
      return Phase.valueOf(build.get().phase().name());
    }
    boolean downloaded =
        active && view.active().filter(PluginDownloads.State.Ready.class::isInstance).isPresent();
    return downloaded || (decision.activate().isPresent() && active)
        ? Phase.VERIFIED
        : active ? Phase.RESOLVED : phaseWhenNotLoaded(entry.phase());
  }

  /** A build that is not in memory here was loaded by another process, which has since ended. */
  private static Phase phaseWhenNotLoaded(Phase phase) {
    return switch (phase) {
      case RESOLVED, VERIFIED, RECLAIMED -> phase;
      case ACTIVE, DRAINING, UNLOADED, LEAKED -> Phase.VERIFIED;
    };
  }

  /** If a version has two builds, UnitSets that pin the version use the first one. */
  private int unitSets(VersionStatus entry, boolean active, List<VersionStatus> all) {
    boolean first =
        all.stream()
            .filter(one -> one.version().equals(entry.version()))
            .findFirst()
            .filter(one -> one.digest().equals(entry.digest()))
            .isPresent();
    return (int)
        view.uses().stream()
            .filter(use -> use.engine().equals(entry.engine()))
            .filter(use ->
                use.followsActiveVersion()
                    ? DecideCanary.isCanaryFor(view.plugin(), use) ? isCanary(entry) : active
                    : first && use.pluginVersion().equals(entry.version()))
            .count();
  }

  private boolean isCanary(VersionStatus entry) {
    PluginPackageStatus.Rollout rollout = DecideRollback.rollout(view.plugin());
    return rollout != null && rollout.digest().equals(entry.digest());
  }

  private @Nullable Awaited awaited() {
    if (decision.awaited().isEmpty()) {
      return null;
    }
    String predicate = decision.awaited().get();
    Awaited before = last == null ? null : last.waitingFor();
    String since =
        before != null && before.predicate().equals(predicate)
            ? before.since()
            : Conditions.time(view.now());
    return new Awaited(predicate, since, decision.unblock().orElse(null));
  }

  private static DesiredCondition notStored(String problem) {
    return DesiredCondition.not(
        "Stored",
        "CopyFailed",
        "a new runtime Pod needs the plugin's source, because the zip can't be stored in ConfigMaps: "
            + problem);
  }

  private DesiredCondition ready() {
    return new DesiredCondition(READY, decision.ready(), decision.reason(), decision.message());
  }

  private DesiredCondition servingCondition() {
    if (digest != null && view.isActive(DesiredBuilds.bare(digest))) {
      return DesiredCondition.is(SERVING, "Serving", "version %s is active".formatted(version));
    }
    Optional<String> builtIn =
        view.engines().values().stream()
            .filter(key -> key.id().equals(view.id()))
            .map(key -> key.version())
            .findFirst();
    if (builtIn.isPresent()) {
      return DesiredCondition.is(
          SERVING, "BuiltIn", "the bundled version %s is active".formatted(builtIn.get()));
    }
    return DesiredCondition.not(
        SERVING,
        "NotServing",
        digest == null
            ? "no version of the plugin is active"
            : "version %s is not downloaded yet; databases keep running".formatted(version));
  }

  private DesiredCondition healthy() {
    PluginView.Calls calls = digest == null ? PluginView.Calls.NONE : view.callsOf(digest);
    Optional<String> failure = calls.failure();
    if (failure.isPresent()) {
      return DesiredCondition.not(
          HEALTHY, "CallsFail", "version %s is failing: %s".formatted(version, failure.get()));
    }
    if (calls.agents().verdict() instanceof RolloutVerdict.HeldBack held) {
      return DesiredCondition.not(
          HEALTHY,
          NAMESPACE_HELD_BACK,
          "no further unit in namespace %s gets version %s: %s; to roll it back in all namespaces, run: upm plugin rollback %s"
              .formatted(held.namespace(), version, held.reason(), view.id()));
    }
    return DesiredCondition.is(HEALTHY, "CallsSucceed", "calls to the plugin succeed");
  }

  /** Returns the Events to publish: rejections, and phase changes of builds. */
  static List<Note> notes(@Nullable PluginPackageStatus before, PluginPackageStatus after) {
    var notes = new ArrayList<Note>();
    newProblem(before, after, READY).ifPresent(notes::add);
    newProblem(before, after, HEALTHY)
        .filter(note -> note.reason().equals(NAMESPACE_HELD_BACK))
        .ifPresent(notes::add);
    RolloutReport.note(before == null ? null : before.rollout(), after.rollout())
        .ifPresent(notes::add);
    for (VersionStatus entry : after.versions()) {
      Optional<Phase> old =
          before == null
              ? Optional.empty()
              : before.versions().stream()
                  .filter(one -> one.digest().equals(entry.digest()))
                  .map(VersionStatus::phase)
                  .findFirst();
      if (old.isEmpty() || !Objects.equals(old.get(), entry.phase())) {
        note(entry).ifPresent(notes::add);
      }
      misbehaving(entry, before).ifPresent(notes::add);
    }
    return notes;
  }

  /** Returns a warning if a condition has become false, or is false for another reason. */
  private static Optional<Note> newProblem(
      @Nullable PluginPackageStatus before, PluginPackageStatus after, String type) {
    return Conditions.find(after.conditions(), type)
        .filter(now -> Conditions.FALSE.equals(now.getStatus()))
        .filter(now ->
            before == null
                || Conditions.find(before.conditions(), type)
                    .filter(old -> old.getReason().equals(now.getReason()))
                    .filter(old -> Conditions.FALSE.equals(old.getStatus()))
                    .isEmpty())
        .map(now -> new Note(true, now.getReason(), now.getMessage()));
  }

  private static Optional<Note> misbehaving(
      VersionStatus entry, @Nullable PluginPackageStatus before) {
    Optional<String> old =
        Optional.ofNullable(before).stream()
            .flatMap(status -> status.versions().stream())
            .filter(one -> one.digest().equals(entry.digest()))
            .flatMap(one -> Optional.ofNullable(one.trouble()).stream())
            .findFirst();
    return Optional.ofNullable(entry.trouble())
        .filter(trouble -> !old.equals(Optional.of(trouble)))
        .map(trouble ->
            new Note(true, "Misbehaves", "version %s: %s".formatted(entry.version(), trouble)));
  }

  private static Optional<Note> note(VersionStatus entry) {
    String build = "version %s (%s)".formatted(entry.version(), entry.digest());
    return switch (PluginPhase.valueOf(entry.phase().name())) {
      case RESOLVED, UNLOADED -> Optional.empty();
      case VERIFIED ->
          Optional.of(new Note(false, "Verified", build + " is downloaded and verified"));
      case ACTIVE -> Optional.of(new Note(false, "Active", build + " accepts calls"));
      case DRAINING -> Optional.of(new Note(false, "Draining", build + " accepts no new calls"));
      case RECLAIMED -> Optional.of(new Note(false, "Reclaimed", build + " was garbage collected"));
      case LEAKED ->
          Optional.of(
              new Note(
                  true,
                  "Leaked",
                  "Unloaded %s is still in memory. %s".formatted(build, HOW_TO_FIND_A_LEAK)));
    };
  }
}
