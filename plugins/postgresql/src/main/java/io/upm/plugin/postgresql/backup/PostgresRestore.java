package io.upm.plugin.postgresql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.AcceptedOmissions;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.MaskScript;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.recovery.ReplayBase;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.archive.UnarchivedWal;
import io.upm.plugin.postgresql.archive.WalHistory;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.plugin.postgresql.engine.CopiedForeignServers;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.action.FormField;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores a base backup, optionally up to a point in the archived WAL. The restore runs next to
 * the current data directory. That is moved aside only when the new data has reached the target and
 * has been started once more.
 */
public final class PostgresRestore implements AgentAction<PostgresRestore.Parameters> {
  /**
   * How long to wait for each WAL file of a server that was just stopped. A standby waits a minute
   * before it archives a file.
   */
  private static final Duration ARCHIVE_STALL_TIMEOUT = Duration.ofSeconds(90);

  private final InstantSource clock;
  private final Consumer<Instance> initialize;

  /** The location of the backup, and the recovery target. */
  public record Parameters(
      @JsonPropertyDescription("Location of the backup, as physical-backup reported it.")
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String source,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @FormField(advanced = true)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
          @Nullable String region,
      @JsonPropertyDescription(DataExchange.OVERWRITE)
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String overwrite,
      @JsonPropertyDescription(
              "Target of a point-in-time recovery from the archived WAL: "
                  + RecoveryTarget.FORMS
                  + ". Without it, only the backup is restored.")
          @Nullable String until,
      @JsonPropertyDescription(SetHistories.DESCRIPTION)
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          @FormField(advanced = true)
          @Nullable String history,
      @JsonPropertyDescription(AcceptedOmissions.DESCRIPTION) @FormField(advanced = true)
          @Nullable String omit,
      @JsonPropertyDescription(ClonedServer.MASK_DESCRIPTION) @FormField(hidden = true)
          @Nullable String mask) {
    /** Restores the history of the backup's own set. */
    public Parameters(
        String source,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable String overwrite,
        @Nullable String until) {
      this(
          source,
          endpoint,
          region,
          overwrite,
          until,
          /* history= */ null,
          /* omit= */ null,
          /* mask= */ null);
    }
  }

  /**
   * Creates the action.
   *
   * @param initialize how the lifecycle initializes an empty volume
   */
  public PostgresRestore(InstantSource clock, Consumer<Instance> initialize) {
    this.initialize = initialize;
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>("restore", Parameters.class, true, Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Restores a physical-backup in place of the unit's data, which is moved aside.";
  }

  @Override
  public boolean restores() {
    return true;
  }

  @Override
  public void precheck(Parameters parameters, ActionContext context) {
    DataExchange exchange = PostgresLayout.of(context.instance()).exchange();
    exchange.checkOverwrite(parameters.overwrite());
    if (isClonedInstead(context.instance())) {
      return;
    }
    BaseFiles files = find(parameters, context);
    RecoveryTarget target = target(parameters, files);
    // WAL that the archive lacks now may still be uploading, and the restore waits for it.
    if (countUnarchived(files, context.instance()) == 0) {
      replayPath(files, files.wal(parameters.history(), context), target, context.instance());
    }
    exchange.checkRoom(files.requiredBytes());
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    DataExchange exchange = PostgresLayout.of(context.instance()).exchange();
    return exchange
        .resume("restore", parameters.overwrite())
        .or(() -> leaveToPrimary(context))
        .orElseGet(() -> restore(parameters, exchange, context));
  }

  /**
   * Each restore starts its own archive generation, so only the first unit of a new set restores.
   * The others are cloned from it.
   */
  private static boolean isClonedInstead(Instance instance) {
    return PostgresEngine.isReplicated(instance.mode())
        && !PostgresLayout.of(instance).exchange().hasData()
        && instance.peers().stream()
            .anyMatch(peer -> peer.ordinal() < instance.identity().ordinal());
  }

  InstantSource clock() {
    return clock;
  }

  /** Initializes a unit that restores nothing itself, and returns its result. */
  Optional<ActionResult> leaveToPrimary(ActionContext context) {
    if (!isClonedInstead(context.instance())) {
      return Optional.empty();
    }
    new SnapshotCopy(context.instance()).discard();
    initialize.accept(context.instance());
    return Optional.of(
        new ActionResult(
            "nothing is restored here, because this unit is cloned from the set's primary",
            Map.of()));
  }

  private ActionResult restore(
      Parameters parameters, DataExchange exchange, ActionContext context) {
    Optional<MaskScript> mask = MaskScript.of(parameters.mask(), context.instance());
    Optional<ReplayBase> base = ReplayBase.of(context.instance());
    if (base.isPresent() && base.get().isAt(WantedEncoding.said(parameters.until(), ""))) {
      return rebuildInspected(new InspectedData(base.get(), context), exchange);
    }
    BaseFiles files = find(parameters, context);
    RecoveryTarget target = target(parameters, files);
    if (!target.text().isEmpty()) {
      awaitArchiving(files, target, context);
    }
    WalHistory wal = files.wal(parameters.history(), context);
    WalReplayPath path = replayPath(files, wal, target, context.instance());
    UnarchivedWal unarchived = unarchivedWal(path, target, context.instance());
    long waiting = target.isLatest() && path.files() > 0 ? wal.backlog(path.lastName()) : 0;
    long backlog = Math.max(0, waiting - unarchived.files().size());
    return exchange.replace(
        DataExchange.REPLACED,
        base.flatMap(ReplayBase::position).isPresent() || SnapshotData.exists(context.instance())
            ? 0
            : files.requiredBytes(),
        clock,
        (newData, staging) -> {
          var restored = new RestoredData(files, wal, path, unarchived, context);
          RestoredData.Outcome outcome =
              base.isPresent()
                  ? new InspectedData(base.get(), context).build(restored, target, newData, staging)
                  : restored.build(target, newData, staging);
          if (isCopy(files.backup().manifest(), context.instance().identity())) {
            CopiedForeignServers.mark(newData);
          }
          new SnapshotCopy(context.instance()).discard();
          new ClonedData(newData, staging, context).prepare(mask);
          return new ActionResult(
              resultMessage(files, target, outcome, backlog), values(outcome, newData));
        });
  }

  private ActionResult rebuildInspected(InspectedData inspected, DataExchange exchange) {
    return exchange.replace(
        DataExchange.REPLACED,
        0,
        clock,
        (newData, staging) -> {
          RestoredData.Outcome outcome = inspected.rebuild(newData, staging);
          CopiedForeignServers.mark(newData);
          return new ActionResult("the users' changes are discarded", values(outcome, newData));
        });
  }

  /** A set that replaces the original has its namespace and name. */
  private static boolean isCopy(BackupManifest backup, Instance.Identity own) {
    return !backup.namespace().equals(own.namespace()) || !backup.set().equals(own.set());
  }

  static Map<String, String> values(RestoredData.Outcome outcome, Path newData) {
    var values = new HashMap<String, String>();
    values.put("lsn", BasePoint.formatLsn(outcome.reached().lsn()));
    values.put(CatalogKeys.GENERATION, ArchiveGeneration.of(newData));
    outcome.reached().lastCommit().ifPresent(time -> values.put("lastCommit", time));
    if (!outcome.invalidDatabases().isEmpty()) {
      values.put("invalidDatabases", String.join(", ", outcome.invalidDatabases()));
    }
    return values;
  }

  private static String resultMessage(
      BaseFiles files, RecoveryTarget target, RestoredData.Outcome outcome, long backlog) {
    return "backup %s is restored".formatted(files.backup().place())
        + (target.text().isEmpty() ? "" : " up to " + target.text())
        + outcome.reached().lastCommit().map(time -> " (last commit: " + time + ")").orElse("")
        + (outcome.invalidDatabases().isEmpty()
            ? ""
            : "; DROP DATABASE had already started for %s, which can't be used"
                .formatted(String.join(", ", outcome.invalidDatabases())))
        + UnloggedTables.describeLoss(files.backup().manifest().position())
        + (backlog == 0
            ? ""
            : "; the archive was behind, so it lacks at least %d of the original's WAL files"
                .formatted(backlog));
  }

  private static UnarchivedWal unarchivedWal(
      WalReplayPath path, RecoveryTarget target, Instance instance) {
    UnarchivedWal unarchived =
        target.text().isEmpty() ? UnarchivedWal.NONE : UnarchivedWal.after(path, instance);
    if (target.isLatest() && unarchived.gap().isPresent()) {
      throw Place.wrong(
          "until",
          target.text(),
          "a point before the gap, or a later backup: " + unarchived.gap().get());
    }
    return unarchived;
  }

  private static BaseFiles find(Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    if (PostgresLayout.of(instance).exchange().hasData()
        && PostgresEngine.isReplicated(instance.mode())
        && instance.peers().size() > 1) {
      throw PluginException.user(
          ("UnitSet %s has %d replicating units. Scale it to 1%s, or restore into" + " another set")
              .formatted(
                  instance.identity().set(),
                  instance.peers().size(),
                  instance.mode().equals(PostgresEngine.SYNC) ? " in mode rpl_async" : ""));
    }
    BaseFiles files =
        BaseFiles.find(
            new SourceParameters(parameters.source(), parameters.endpoint(), parameters.region()),
            context);
    if (files.backup().version().at(0) != PostgresEngine.majorVersion(instance)) {
      throw Place.wrong(
          "source",
          parameters.source(),
          "a backup of PostgreSQL %d; this one is from %s"
              .formatted(PostgresEngine.majorVersion(instance), files.backup().version()));
    }
    new AcceptedOmissions(instance, parameters.omit())
        .checkRestore(files.backup().manifest(), PostgresLayout.of(instance).exchange().hasData());
    return files;
  }

  private static RecoveryTarget target(Parameters parameters, BaseFiles files) {
    return RecoveryTarget.of(WantedEncoding.said(parameters.until(), ""), files.point());
  }

  private static WalReplayPath replayPath(
      BaseFiles files, WalHistory wal, RecoveryTarget target, Instance instance) {
    if (target.text().isEmpty()) {
      return WalReplayPath.none(files.point());
    }
    WalReplayPath path =
        target.isTime()
            ? wal.replayPath(files.point(), target.time())
            : wal.replayPath(files.point());
    if (target.isLatest() && path.gap().isPresent()) {
      throw Place.wrong(
          "until", target.text(), "a point before the gap, or a later backup: " + path.gap().get());
    }
    if (target.isLatest()
        && path.files() == 0
        && UnarchivedWal.after(path, instance).files().isEmpty()) {
      throw Place.wrong(
          "until",
          target.text(),
          "none, because %s has no WAL since this backup. To restore the backup alone, give upm restore the option --backup %s"
              .formatted(
                  wal.place(), files.backup().place().prefix().replaceFirst(".*/([^/]+)/$", "$1")));
    }
    return path;
  }

  /** Returns how many WAL files of the backup's generation this unit has yet to archive. */
  private static int countUnarchived(BaseFiles files, Instance instance) {
    return ReadyWal.all(instance).stream()
        .filter(ready -> ArchiveSettings.of(instance).isEnabled() && !ready.names().isEmpty())
        .filter(ready -> ArchiveGeneration.of(ready.data()).equals(files.point().generation()))
        .mapToInt(ready -> ready.names().size())
        .sum();
  }

  /** The data that is being replaced may have the only copy of the newest WAL. */
  private static void awaitArchiving(
      BaseFiles files, RecoveryTarget target, ActionContext context) {
    int remaining = countUnarchived(files, context.instance());
    long lastProgress = System.nanoTime();
    while (remaining > 0 && System.nanoTime() - lastProgress < ARCHIVE_STALL_TIMEOUT.toNanos()) {
      context.progress(
          new Progress(0, remaining, "waiting until this unit's WAL files are archived"));
      PrivateRecovery.pause();
      int now = countUnarchived(files, context.instance());
      lastProgress = now < remaining ? System.nanoTime() : lastProgress;
      remaining = now;
    }
    // With any other target, the recovery itself fails if WAL is missing.
    if (target.isLatest() && remaining > 0) {
      throw PluginException.retryable(
          "this unit has WAL that is not archived yet, which a restore until latest would lack",
          null);
    }
  }
}
