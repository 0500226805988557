package io.upm.operations.status;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.upm.api.BackupSchedule;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreStatus;
import io.upm.api.BindingStatus;
import io.upm.api.ConditionTypes;
import io.upm.api.Conditions;
import io.upm.api.DefaultsAdoption;
import io.upm.api.Names;
import io.upm.api.ProvisionStatus;
import io.upm.api.StandbyReasons;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetStatus;
import io.upm.api.UpmResource;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusRemedy;
import io.upm.operations.StatusRemedy.Page;
import io.upm.operations.StatusView;
import io.upm.operations.StatusView.Concern;
import io.upm.operations.StatusView.Subject;
import io.upm.operations.StatusView.TopologyRow;
import io.upm.operations.StatusView.UnitRow;
import io.upm.operations.StatusWarning;
import io.upm.operations.advice.FirstBackupHint;
import io.upm.operations.advice.Hint;
import io.upm.operations.advice.PendingDefaults;
import io.upm.operations.advice.ProblemFinder;
import io.upm.operations.advice.RootCauseFilter;
import io.upm.operations.advice.StartingUnits;
import io.upm.operations.advice.StatusFacts;
import io.upm.operations.advice.WaitingRollout;
import io.upm.operations.coverage.CoverageWarning;
import io.upm.operations.unit.EngineReport;
import io.upm.spi.topology.TopologyCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds a {@link StatusView} from a {@link Snapshot}. It does no I/O. */
public final class StatusAssembly {
  private static final Set<String> PENDING_CHANGES =
      Set.of("RollingOut", "ScalingOut", "ScalingIn");

  private static final Set<String> PROBLEMS_WHILE_STOPPED =
      Set.of(ConditionTypes.VALID, ConditionTypes.VOLUMES_KEPT, ConditionTypes.VOLUMES_SIZED);

  private final Snapshot snapshot;
  private final List<UnitRow> units;

  private StatusAssembly(Snapshot snapshot) {
    this.snapshot = snapshot;
    this.units = new UnitRows(snapshot).rows();
  }

  /**
   * @throws IllegalArgumentException if the snapshot has neither a UnitSet nor a topology
   */
  public static StatusView assemble(Snapshot snapshot) {
    if (!snapshot.found()) {
      throw new IllegalArgumentException("the snapshot has neither a UnitSet nor a topology");
    }
    return new StatusAssembly(snapshot).view();
  }

  private StatusView view() {
    List<StatusWarning> warnings = warnings();
    return new StatusView(
        snapshot.set().map(this::subject).orElseGet(this::topologySubject),
        units,
        snapshot.topologies().stream().map(StatusAssembly::topologyRow).toList(),
        new ServiceRows(snapshot).rows(),
        DeclaredRows.of(snapshot.related()),
        CallRows.of(snapshot.related().calls()),
        BackupRows.of(snapshot.related().backups()),
        stoppedState().isEmpty()
            ? Stream.of(
                    concerns().stream(),
                    UnsafeDefaultConcerns.of(snapshot),
                    OmittedRowsConcern.of(snapshot).stream(),
                    FailedRefreshConcern.of(snapshot).stream())
                .flatMap(each -> each)
                .toList()
            : concernsWhileStopped(),
        warnings.stream().map(StatusWarning::message).toList(),
        warnings.stream().map(StatusWarning::remedies).toList(),
        connectionSecrets(),
        snapshot.recoveryWindow().orElse(null),
        /* proxy= */ null);
  }

  private Subject subject(UnitSet set) {
    var spec = set.effectiveSpec();
    UnitSetStatus status = set.getStatus();
    return new Subject(
        set.getKind(),
        set.getMetadata().getNamespace(),
        set.getMetadata().getName(),
        ProblemFinder.unobservedGeneration(set, observedGeneration(set)).isEmpty()
            && isTrue(ConditionTypes.READY, conditions(set))
            && stoppedState().isEmpty(),
        spec.type(),
        spec.version(),
        spec.topology() == null ? "" : spec.topology().mode(),
        spec.units(),
        status == null ? 0 : status.readyUnits(),
        spec.pause(),
        stoppedState(),
        set.getMetadata().getAnnotations().getOrDefault(Names.ANNOTATION_MOVED_TO, ""),
        EngineReport.runningVersions(snapshot.units()).orElse(""));
  }

  /** Returns how the user has stopped the whole set; empty if it should run. */
  private String stoppedState() {
    if (snapshot.set().filter(set -> set.getSpec().hibernate()).isPresent()) {
      return snapshot.pods().isEmpty() ? "Hibernated" : "Hibernating";
    }
    boolean stopped =
        !snapshot.units().isEmpty()
            && snapshot.units().stream().noneMatch(unit -> unit.getSpec().running());
    return stopped ? "Stopped" : "";
  }

  /** Most problems of a stopped set only say that it is stopped. */
  private List<Concern> concernsWhileStopped() {
    return concerns().stream()
        .filter(concern ->
            PROBLEMS_WHILE_STOPPED.stream()
                .anyMatch(type -> concern.condition().startsWith(type + "=")))
        .toList();
  }

  private List<String> connectionSecrets() {
    return Stream.concat(
            snapshot.set().map(UnitSet::getStatus).map(UnitSetStatus::binding).stream(),
            snapshot.related().users().stream()
                .flatMap(user ->
                    Optional.ofNullable(user.getStatus()).map(ProvisionStatus::binding).stream()))
        .map(BindingStatus::name)
        .toList();
  }

  private Subject topologySubject() {
    GenericKubernetesResource topology = snapshot.topologies().getFirst();
    return new Subject(
        topology.getKind(),
        topology.getMetadata().getNamespace(),
        topology.getMetadata().getName(),
        isReady(topology),
        "",
        "",
        Fields.text(Fields.at(topology, "spec", "mode")),
        units.size(),
        Math.toIntExact(units.stream().filter(UnitRow::ready).count()),
        /* paused= */ false,
        /* stopped= */ "",
        /* movedTo= */ "",
        /* runningVersion= */ "");
  }

  private static TopologyRow topologyRow(GenericKubernetesResource topology) {
    return new TopologyRow(
        topology.getKind(),
        topology.getMetadata().getName(),
        isReady(topology),
        Fields.text(Fields.at(topology, "status", "source")),
        Fields.text(Fields.at(topology, "status", "message")));
  }

  /** Returns what a change of the primary would lose, or has left behind. */
  public static Optional<String> pluginWarning(GenericKubernetesResource topology) {
    return Conditions.find(Fields.conditions(topology), TopologyCondition.WARNING)
        .filter(condition -> Conditions.TRUE.equals(condition.getStatus()))
        .map(condition -> Fields.text(condition.getMessage()));
  }

  /** Fencing is intentional and not a problem, but users may forget about it. */
  private static Stream<StatusWarning> fencedWarnings(GenericKubernetesResource topology) {
    return fencedNodes(topology).stream()
        .map(node ->
            StatusWarning.of(
                Hint.UNFENCE.render(ProblemFinder.Subject.of(topology), Map.of("NAME", node)),
                StatusRemedy.run("unfence").with("unit", node)));
  }

  private List<Concern> concerns() {
    var concerns = new ArrayList<Concern>();
    var firstBackup = new FirstBackupHint(snapshot);
    for (var unit : snapshot.units()) {
      ProblemFinder.inConditions(
              subjectOf(unit), PodWarnings.conditionsWithWarning(snapshot.warnings(), unit), false)
          .forEach(concern -> concerns.add(firstBackup.withHintToWait(unit, concern)));
    }
    snapshot
        .set()
        .map(PendingDefaults::new)
        .ifPresent(pending -> concerns.replaceAll(pending::withStopAndStart));
    var starting = new StartingUnits(snapshot);
    for (GenericKubernetesResource topology : snapshot.topologies()) {
      concerns.addAll(concernsOf(topology, starting));
    }
    for (BackupSchedule schedule : snapshot.related().schedules()) {
      var status = schedule.getStatus();
      concerns.addAll(
          ProblemFinder.inConditions(
              ProblemFinder.Subject.of(schedule),
              status == null ? List.of() : status.conditions(),
              false));
    }
    boolean explained = !concerns.isEmpty();
    concerns.addAll(DeclaredRows.concerns(snapshot.related()));
    for (BackupStore store : snapshot.related().stores()) {
      if (store.getStatus() != null) {
        concerns.addAll(
            ProblemFinder.inConditions(
                ProblemFinder.Subject.of(store), store.getStatus().openChoices(), false));
      }
    }
    snapshot
        .set()
        .ifPresent(set -> {
          concerns.addAll(ProblemFinder.unobservedGeneration(set, observedGeneration(set)));
          concerns.addAll(
              ProblemFinder.inConditions(
                  ProblemFinder.Subject.of(set),
                  conditions(set),
                  explained
                      || !ProblemFinder.unobservedGeneration(set, observedGeneration(set))
                          .isEmpty()));
        });
    return RootCauseFilter.rootCauses(
        concerns,
        new RootCauseFilter.SetState(
            unready(), units.isEmpty() ? "" : units.getLast().name(), hasPendingChanges()));
  }

  private Set<String> unready() {
    return units.stream()
        .filter(unit -> !unit.ready())
        .map(UnitRow::name)
        .collect(Collectors.toSet());
  }

  /** Whether the set has changes that it can't roll out while a unit is not ready. */
  private boolean hasPendingChanges() {
    return snapshot
        .set()
        .flatMap(set -> Conditions.find(conditions(set), ConditionTypes.PROGRESSING))
        .filter(progressing -> PENDING_CHANGES.contains(Fields.text(progressing.getReason())))
        .isPresent();
  }

  private List<StatusWarning> warnings() {
    Optional<UnitSet> set = snapshot.set();
    StatusRemedy operations = StatusRemedy.open(Page.OPERATIONS);
    return Stream.of(
            withRemedies(standbyWarning().stream(), operations),
            snapshot.topologies().stream().flatMap(StatusAssembly::fencedWarnings),
            withRemedies(onlineUpgradeWarning(snapshot).stream(), operations),
            withRemedies(set.flatMap(StatusAssembly::upgradeCopyWarning).stream()),
            withRemedies(set.map(UnitSetRole::new).flatMap(UnitSetRole::holdWarning).stream()),
            withRemedies(
                snapshot.topologies().stream().flatMap(one -> pluginWarning(one).stream()).limit(1),
                operations),
            set.flatMap(one -> CoverageWarning.of(one, Instant.now())).stream(),
            withRemedies(storeRules().stream(), StatusRemedy.open(Page.BACKUPS)),
            withRemedies(
                warningOf(ConditionTypes.END_OF_LIFE).stream(), StatusRemedy.run("upgrade")),
            withRemedies(
                warningOf(ConditionTypes.SINGLE_FAILURE_DOMAIN).stream(),
                StatusRemedy.open(Page.SPEC)),
            withRemedies(set.flatMap(StatusAssembly::outdatedDefaults).stream()),
            withRemedies(
                set.flatMap(WaitingRollout::ofDeletion).stream(),
                StatusRemedy.run("deletion-protection")),
            withRemedies(
                set.flatMap(WaitingRollout::message).stream(),
                set.filter(WaitingRollout::isDeferred).isPresent()
                    ? StatusRemedy.run("maintenance-window")
                    : operations),
            withRemedies(oomKills(), StatusRemedy.run("resize")),
            withRemedies(unknownValues()))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<StatusWarning> withRemedies(
      Stream<String> messages, StatusRemedy... remedies) {
    return messages.map(message -> StatusWarning.of(message, remedies));
  }

  /** Says which set takes the writes, if an online upgrade is running. */
  public static Optional<String> onlineUpgradeWarning(Snapshot snapshot) {
    return snapshot.topologies().stream()
        .flatMap(topology -> Stream.ofNullable(topology.getMetadata().getAnnotations()))
        .flatMap(annotations -> Stream.ofNullable(annotations.get(Names.ANNOTATION_SERVED_BY)))
        .findFirst()
        .map(writer ->
            "An online upgrade is running, and UnitSet %s takes the writes.%s Schema changes are refused until it ends."
                .formatted(
                    writer,
                    snapshot
                            .set()
                            .filter(set -> set.getMetadata().getName().equals(writer))
                            .isPresent()
                        ? ""
                        : " This set's own units are fenced, and its Services lead to that one."));
  }

  /** Says that the set is an Upgrade's copy, if it is. */
  public static Optional<String> upgradeCopyWarning(UnitSet set) {
    return Optional.of(
            "This set is the copy of an online upgrade or a rehearsal. It is deleted when that is finished or cancelled, and may be fenced or take the writes meanwhile.")
        .filter(_ -> set.isUpgradeCopy());
  }

  private Optional<String> standbyWarning() {
    return snapshot
        .set()
        .flatMap(set -> Conditions.find(conditions(set), ConditionTypes.STANDBY))
        .filter(role ->
            !Set.of(StandbyReasons.SOURCE, StandbyReasons.FOLLOWING).contains(role.getReason()))
        .flatMap(_ -> warningOf(ConditionTypes.STANDBY));
  }

  private static Optional<String> outdatedDefaults(UnitSet set) {
    return Optional.of(DefaultsAdoption.outdated(set))
        .filter(names -> !names.isEmpty())
        .map(names ->
            Hint.ADOPT_DEFAULTS.render(
                ProblemFinder.Subject.of(set), Map.of("NAME", String.join(", ", names))));
  }

  private Optional<String> storeRules() {
    return snapshot.related().stores().stream()
        .filter(store -> store.getStatus() != null)
        .flatMap(store ->
            store
                .getStatus()
                .failures(
                    BackupStoreStatus.LIFECYCLE_SAFE,
                    BackupStoreStatus.OVERWRITABLE,
                    BackupStoreStatus.KEY_SAVED)
                .map(message ->
                    "BackupStore %s: %s".formatted(store.getMetadata().getName(), message)))
        .reduce((first, next) -> first + " " + next);
  }

  private Optional<String> warningOf(String type) {
    return snapshot
        .set()
        .flatMap(set -> Conditions.find(conditions(set), type))
        .map(condition -> Fields.text(condition.getMessage()));
  }

  private Stream<String> unknownValues() {
    var related = snapshot.related();
    return Stream.<List<? extends UpmResource<?, ?>>>of(
            snapshot.set().stream().toList(),
            snapshot.units(),
            related.backups(),
            related.schedules(),
            related.databases(),
            related.users(),
            related.calls())
        .flatMap(List::stream)
        .flatMap(object ->
            object
                .whyUnreadable()
                .map(cause ->
                    cause
                        + (object.blockingValues().isEmpty()
                            ? " It is not reconciled until you change or delete it."
                            : " This status may be incomplete, and only a newer runtime reconciles that object."))
                .stream());
  }

  /** A past kill is only a warning. An engine that stays down is reported as a problem. */
  private Stream<String> oomKills() {
    return snapshot.units().stream()
        .flatMap(unit -> Stream.ofNullable(unit.getStatus()))
        .flatMap(status -> Conditions.find(status.conditions(), ConditionTypes.OOM_KILLED).stream())
        .map(condition -> Fields.text(condition.getMessage()));
  }

  private ProblemFinder.Subject subjectOf(Unit unit) {
    var subject = ProblemFinder.Subject.of(unit);
    return snapshot.set().map(subject.facts()::withSet).map(subject::with).orElse(subject);
  }

  private List<Concern> concernsOf(GenericKubernetesResource topology, StartingUnits starting) {
    var subject =
        ProblemFinder.Subject.of(topology)
            .with(snapshot.set().map(StatusFacts::of).orElse(StatusFacts.NONE));
    var concerns =
        new ArrayList<>(
            ProblemFinder.unobservedGeneration(
                topology, Fields.number(Fields.at(topology, "status", "observedGeneration"))));
    ProblemFinder.inWaitingFor(subject, Fields.at(topology, "status"))
        .forEach(waiting -> concerns.add(starting.withHintToWait(waiting)));
    concerns.addAll(ProblemFinder.inNodes(subject, Fields.at(topology, "status", "topology")));
    concerns.addAll(
        ProblemFinder.inConditions(subject, Fields.conditions(topology), !concerns.isEmpty()));
    return concerns;
  }

  private static boolean isReady(GenericKubernetesResource topology) {
    return Boolean.TRUE.equals(Fields.at(topology, "status", "ready"))
        && Objects.equals(
            topology.getMetadata().getGeneration(),
            Fields.number(Fields.at(topology, "status", "observedGeneration")));
  }

  private static boolean isTrue(String type, List<Condition> conditions) {
    return conditions.stream()
        .anyMatch(
            condition -> condition.getType().equals(type) && "True".equals(condition.getStatus()));
  }

  private static List<Condition> conditions(UnitSet set) {
    return set.getStatus() == null ? List.of() : set.getStatus().conditions();
  }

  private static @Nullable Long observedGeneration(UnitSet set) {
    return set.getStatus() == null ? null : set.getStatus().observedGeneration();
  }

  /** The names of the nodes that are fenced. */
  public static List<String> fencedNodes(GenericKubernetesResource object) {
    return Fields.at(object, "spec") instanceof Map<?, ?> spec
        ? spec.values().stream()
            .filter(List.class::isInstance)
            .flatMap(items -> ((List<?>) items).stream())
            .filter(item ->
                item instanceof Map<?, ?> fields && Boolean.TRUE.equals(fields.get("isolated")))
            .map(item -> Fields.text(((Map<?, ?>) item).get("name")))
            .toList()
        : List.of();
  }
}
