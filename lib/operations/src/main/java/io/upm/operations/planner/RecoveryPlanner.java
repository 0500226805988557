package io.upm.operations.planner;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStore;
import io.upm.api.BackupStoreSpec;
import io.upm.api.EngineSpec;
import io.upm.api.Names;
import io.upm.api.Owners;
import io.upm.api.Recovery;
import io.upm.api.RecoverySpec;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UnitStatus;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.backup.AccidentSearch;
import io.upm.operations.backup.RecoveryChoice;
import io.upm.operations.backup.RecoveryScope;
import io.upm.operations.backup.RecoveryStyle;
import io.upm.operations.backup.RestoreChoice;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.DataOrigin;
import io.upm.operations.catalog.RecoveryWindow;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import io.upm.operations.plan.Risk;
import io.upm.records.time.TypedTime;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.capability.Accident;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Plans a Recovery, which brings tables, schemas or a database back into a running set. */
public final class RecoveryPlanner {
  private static final int MAX_PREFIX_LENGTH = 50;

  /**
   * A planned recovery.
   *
   * @param plan it has one write, which creates the Recovery
   * @param steps complete sentences that say what will happen
   */
  public record Planned(OperationPlan plan, List<String> steps) {}

  /** When the data are copied from the temporary set. */
  public enum Load {
    AT_ONCE,
    AFTER_INSPECTION;

    public static Load of(boolean inspects) {
      return inspects ? AFTER_INSPECTION : AT_ONCE;
    }

    private RecoverySpec applyTo(RecoverySpec spec) {
      return this == AT_ONCE ? spec : spec.withInspect();
    }
  }

  /** The backups that lead to a time, and whether they were read from the bucket. */
  private record Backups(StoredSet stored, boolean fromBucket) {}

  /** What the planner reads from the set's namespace. */
  record Surroundings(
      List<Unit> units, List<Backup> backups, List<Recovery> recoveries, boolean storeEncrypts) {
    static Surroundings read(NamespaceReader cluster, UnitSet set) {
      return new Surroundings(
          cluster.list(Unit.class, Map.of(Names.LABEL_SET, set.getMetadata().getName())),
          cluster.list(Backup.class, Map.of()),
          NamespaceReader.ifReadable(() -> cluster.list(Recovery.class, Map.of()))
              .orElse(List.of()),
          Optional.ofNullable(set.getSpec().backup())
              .flatMap(backup -> cluster.find(BackupStore.class, backup.store()))
              .filter(store -> store.getSpec().encrypts())
              .isPresent());
    }
  }

  private final Surroundings found;
  private final String namespace;
  private final UnitSet set;
  private final String name;
  private final String store;
  private final Supplier<StoredSet> bucket;
  private final Instant now;
  private final StoredSet inCluster;
  private final boolean canInspect;
  private final RecoveryStyle style;

  /**
   * @param bucket reads the set's backups from its store; it is called only if no Backup object
   *     leads to the target, as after a switchover between clusters
   * @throws ViewException if nothing can be recovered into the set
   */
  public RecoveryPlanner(
      NamespaceReader cluster,
      UnitSet set,
      Optional<EngineSpec> engine,
      Supplier<StoredSet> bucket,
      Instant now) {
    this(Surroundings.read(cluster, set), set, engine, bucket, now);
  }

  RecoveryPlanner(
      Surroundings found,
      UnitSet set,
      Optional<EngineSpec> engine,
      Supplier<StoredSet> bucket,
      Instant now) {
    this.found = found;
    this.namespace = set.getMetadata().getNamespace();
    this.set = set;
    this.name = set.getMetadata().getName();
    this.bucket = bucket;
    this.now = now;
    this.style = engine.map(RecoveryStyle::of).orElse(RecoveryStyle.TABLES);
    this.canInspect = engine.stream().allMatch(spec -> spec.hasAction(RecoveryActions.REPLAY));
    if (engine.filter(one -> !AccidentSearch.isSupportedBy(one, set)).isPresent()) {
      throw ViewException.withCommand(
          ViewException.Kind.REFUSED,
          "The plugin for %s can't recover a table or a database.".formatted(set.getSpec().type()),
          "To restore all data into a new set, run: upm restore %1$s-then --from %1$s -n %2$s"
              .formatted(name, namespace));
    }
    AccidentSearch.obstacle(set)
        .ifPresent(message -> {
          throw refusal(message);
        });
    store = Objects.requireNonNull(set.getSpec().backup()).store();
    inCluster = catalogOf(backupsOf(found, set, store), found, set);
  }

  private static List<Backup> backupsOf(Surroundings found, UnitSet set, String store) {
    return found.backups().stream()
        .filter(backup ->
            CatalogCodec.setOf(backup).equals(set.getMetadata().getName())
                && isIn(store, backup.getSpec()))
        .toList();
  }

  private static StoredSet catalogOf(List<Backup> backups, Surroundings found, UnitSet set) {
    return CatalogCodec.fromObjects(
            set.getMetadata().getNamespace(), set.getMetadata().getName(), backups, found.units())
        .assumingLogsUntilNow();
  }

  /** Whether a set has a backup from which a recovery could start. */
  public static boolean hasWindow(NamespaceReader cluster, UnitSet set) {
    return Optional.ofNullable(set.getSpec().backup())
        .flatMap(backup -> ownWindow(Surroundings.read(cluster, set), set, backup.store()))
        .isPresent();
  }

  /** It lacks the backups of an earlier database with the set's name. */
  private static Optional<RecoveryWindow> ownWindow(Surroundings found, UnitSet set, String store) {
    List<Backup> all = backupsOf(found, set, store);
    return RecoveryWindow.of(
        catalogOf(Namesakes.of(set, found.units(), all).withoutEarlier(all), found, set));
  }

  /** The logs are only in the set's own store. */
  private static boolean isIn(String store, BackupSpec backup) {
    return store.equals(backup.store())
        && (backup.parameters() == null || !backup.parameters().has(BackupStoreSpec.DESTINATION));
  }

  /** Returns the set's recovery window, given that a recovery first archives the newest logs. */
  public Optional<RecoveryWindow> window() {
    return ownWindow(found, set, store);
  }

  public RecoveryStyle style() {
    return style;
  }

  /** Returns the set's Recoveries, with the newest first. */
  public List<Recovery> recoveries() {
    return found.recoveries().stream()
        .filter(one -> one.getSpec().unitSet().equals(name))
        .sorted(
            Comparator.comparing((Recovery one) -> one.getMetadata().getCreationTimestamp())
                .reversed())
        .toList();
  }

  /** Plans a recovery that stops just before an accident or a restore point. */
  public Planned beforeAccident(RecoveryChoice chosen, Load load) {
    Accident accident = chosen.before();
    Backups backups = backupsFor(accident.time());
    RestoreChoice choice = RestoreChoice.before(backups.stored(), accident);
    Planned planned =
        plan(
            load.applyTo(spec(chosen.scope(), chosen.skipsMissing(), backups, choice)),
            choice,
            (accident.kind() == Accident.Kind.RESTORE_POINT ? "at " : "just before ")
                + AccidentSearch.describe(accident));
    checkWindow(planned.plan(), backups, choice, accident.time());
    planned
        .plan()
        .warnIf(
            chosen.skipsMissing(),
            "Only the tables with a listed statement are recovered. The list lacks changes of fewer than %d rows, or of less than half of a table. To get those too, recover the whole database as a copy."
                .formatted(Accident.MIN_CHANGED_ROWS));
    chosen.warnings().forEach(planned.plan()::warn);
    return planned;
  }

  /** Plans the recovery of data as they were at a time that the user has typed. */
  public Planned atTime(RecoveryScope scope, String until, Load load) {
    Instant time =
        TypedTime.parse(until.strip())
            .orElseThrow(() ->
                ViewException.ofOption(
                    ViewException.Kind.INVALID,
                    "--until",
                    "\"%s\" is not allowed: %s.".formatted(until, TypedTime.advice(until))));
    if (time.isAfter(now)) {
      throw ViewException.ofOption(
          ViewException.Kind.REFUSED,
          "--until",
          "%s is in the future. Check the time zone.".formatted(time));
    }
    Backups backups = backupsFor(time);
    RestoreChoice choice = RestoreChoice.of(backups.stored(), /* id= */ "", time.toString(), now);
    Planned planned =
        plan(
            load.applyTo(spec(scope, /* skipsMissing= */ false, backups, choice)),
            choice,
            "at " + time);
    checkWindow(planned.plan(), backups, choice, time);
    return planned;
  }

  private Backups backupsFor(Instant time) {
    boolean fromBucket =
        inCluster.bases().isEmpty()
            || RestoreChoice.needsInheritedBackup(inCluster, /* id= */ "", time.toString());
    return new Backups(fromBucket ? bucket.get().assumingLogsUntilNow() : inCluster, fromBucket);
  }

  private void checkWindow(
      OperationPlan plan, Backups backups, RestoreChoice choice, Instant time) {
    Namesakes.of(backups.stored(), Optional.of(DataOrigin.of(set, found.units())))
        .requireOwn(choice.base(), time);
    RecoveryWindow.of(backups.stored()).stream()
        .flatMap(window -> window.gaps().stream())
        .filter(gap -> gap.from().isBefore(time) && time.isBefore(gap.until()))
        .findFirst()
        .ifPresent(gap -> {
          throw refusal(
              "%s is in a gap: logs of %s are missing between %s and %s. Choose a time outside the gap."
                  .formatted(time, name, gap.from(), gap.until()));
        });
    new RestoreChoice(choice.base(), time.toString())
        .warnings(backups.stored())
        .forEach(plan::warn);
    if (backups.fromBucket() && !choice.base().authenticated() && found.storeEncrypts()) {
      plan.risk(
          Risk.Kind.WIDENS_ACCESS,
          "Backup %s is not authenticated, so anyone who can write to the bucket could have written it."
              .formatted(choice.base().id()));
    }
  }

  private RecoverySpec spec(
      RecoveryScope scope, boolean skipsMissing, Backups backups, RestoreChoice choice) {
    if (!scope.fitsSpec()) {
      throw refusal(
          "A recovery can name at most %d tables and as many schemas. Recover their schema or their database instead."
              .formatted(RecoverySpec.MAX_NAMES));
    }
    boolean isOneTable = scope.tables().size() == 1 && scope.schemas().isEmpty();
    StoredBackup base = choice.base();
    // The temporary set has the original's edition, which a backup's version may end in.
    String version = base.version().replaceFirst("\\+[a-z][a-z0-9-]*$", "");
    return new RecoverySpec(
        name,
        scope.database(),
        isOneTable ? scope.tables().getFirst() : null,
        isOneTable ? List.of() : scope.tables(),
        scope.schemas(),
        skipsMissing ? Boolean.TRUE : null,
        choice.until(),
        store,
        backups.fromBucket() ? null : base.id(),
        backups.fromBucket() ? base.location() : null,
        backups.stored().folderIfInherited(base).orElse(null),
        version.isEmpty() ? null : version,
        /* inspect= */ null,
        choice.snapshotAmong(found.backups(), name).map(StoredBackup::id).orElse(null));
  }

  private Planned plan(RecoverySpec spec, RestoreChoice choice, String moment) {
    if (style.isDirect()
        && (spec.holdsLoad() || !spec.allTables().isEmpty() || !spec.schemas().isEmpty())) {
      throw refusal(
          "UPM recovers a whole %s of %s, without tables, schemas or an inspection. Name only the %1$s."
              .formatted(style.databaseTerm(), name));
    }
    if (spec.holdsLoad() && !canInspect) {
      String message =
          "The set's version of the plugin for %s can't wait for an inspection. Upgrade the plugin, or "
              .formatted(set.getSpec().type());
      throw new ViewException(
          ViewException.Kind.REFUSED,
          message + "omit --inspect.",
          message + "recover without one.");
    }
    var recovery = new Recovery();
    recovery.setMetadata(
        new ObjectMetaBuilder()
            .withGenerateName(name.substring(0, Math.min(name.length(), MAX_PREFIX_LENGTH)) + "-")
            .withNamespace(namespace)
            .withOwnerReferences(Owners.reference(set))
            .build());
    recovery.setSpec(spec);
    OperationPlan plan = new OperationPlan().write(ObjectWrite.create(Recovery.class, recovery));
    recoveries().forEach(other -> checkAgainst(other, spec, plan));
    for (Unit unit : found.units()) {
      plan.warnIf(
          unit.getStatus() == null || unit.getStatus().phase() != UnitStatus.Phase.READY,
          (style.isDirect()
                  ? "%s is not ready, so it gets none of the data."
                  : "%s is not ready, so its disk space may not be checked.")
              .formatted(unit.getMetadata().getName()));
    }
    return new Planned(plan, describeSteps(spec, choice, moment));
  }

  private List<String> describeSteps(RecoverySpec spec, RestoreChoice choice, String moment) {
    String goal =
        "UPM recovers %s as it was %s.".formatted(spec.subject(style.databaseTerm()), moment);
    if (style.isDirect()) {
      return List.of(
          goal,
          "The units of %s download it from backup %s and the archive, while clients keep working."
              .formatted(name, choice.base().id()),
          "Nothing is overwritten. It gets its own name if that is free or belongs to an empty %s, and otherwise another one."
              .formatted(style.databaseTerm()),
          "Its consumers get their positions back only if they are stopped.");
    }
    return List.of(
        goal,
        "It restores backup %s into a temporary set, which needs the memory and %sdisk space of one unit."
            .formatted(choice.base().id(), spec.holdsLoad() ? "twice the " : ""),
        (spec.holdsLoad()
                ? "It then waits, so that you can query that set and move it forward. On your command, it copies the data into %s."
                : "It copies the data from there into %s, whose clients keep working.")
            .formatted(name),
        "Nothing is overwritten. If a name is taken, the copy gets another one.");
  }

  private void checkAgainst(Recovery other, RecoverySpec spec, OperationPlan plan) {
    String otherName = other.getMetadata().getName();
    boolean isSame = other.getSpec().equals(spec) && !other.isMarkedForDeletion();
    if (isSame && !other.ended()) {
      throw ViewException.withCommand(
          ViewException.Kind.REFUSED,
          "Recovery %s is already recovering %s."
              .formatted(otherName, spec.subject(style.databaseTerm())),
          "To see its progress, run: upm recover %s -n %s"
              .formatted(spec.unitSet(), other.getMetadata().getNamespace()));
    }
    plan.warnIf(
        !other.ended() && !other.getSpec().holdsLoad() && !spec.holdsLoad(),
        "It starts when Recovery %s has ended.".formatted(otherName));
    if (isSame && other.getStatus().recovered() != null) {
      plan.repeats("Recovery " + otherName)
          .warn("Recovery %s has recovered the same data before.".formatted(otherName));
    }
  }

  private static ViewException refusal(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }
}
