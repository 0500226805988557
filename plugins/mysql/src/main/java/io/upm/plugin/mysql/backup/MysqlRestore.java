package io.upm.plugin.mysql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.AcceptedOmissions;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.recovery.ReplayBase;
import io.upm.plugin.kit.standby.SetHistories;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.kit.volume.SnapshotCopy;
import io.upm.plugin.mysql.MysqlActions;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.pitr.ArchivedBackup;
import io.upm.plugin.mysql.backup.pitr.BinlogRecoveryTarget;
import io.upm.plugin.mysql.backup.pitr.BinlogReplay;
import io.upm.plugin.mysql.backup.pitr.MysqlRestoreRules;
import io.upm.plugin.mysql.backup.pitr.PointInTimePlan;
import io.upm.plugin.mysql.backup.pitr.RestoredEvents;
import io.upm.plugin.mysql.client.GtidSet;
import io.upm.plugin.mysql.engine.AccountScript;
import io.upm.plugin.mysql.engine.DataReplacement;
import io.upm.plugin.mysql.engine.PrivateServer;
import io.upm.plugin.mysql.engine.SnapshotFiles;
import io.upm.plugin.mysql.event.DisabledEvents;
import io.upm.plugin.mysql.event.EventStates;
import io.upm.records.standby.SetHistory;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.action.FormField;
import io.upm.spi.instance.Accounts;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the unit's data with a backup. A private server loads it into a new directory on the
 * same volume. The current data is moved aside only after the backup was read and verified and that
 * server has shut down cleanly. Nothing is changed before that, and nothing is deleted afterwards.
 */
public final class MysqlRestore implements AgentAction<MysqlRestore.Parameters> {
  public static final String NAME = MysqlActions.RESTORE;

  private final InstantSource clock;

  /**
   * The action's parameters.
   *
   * @param source the location of the backup
   * @param endpoint the URL of the object store
   * @param region the region of the bucket
   * @param overwrite whether existing data may be replaced
   * @param until the target of a point-in-time recovery
   * @param history the folder of the set whose logs to follow
   * @param trustOwners whether an old dump is loaded without a check
   * @param omit the kinds of data that the backup may lack
   * @param mask the script that masks a clone's data
   */
  public record Parameters(
      @JsonPropertyDescription(
              "Location of the backup, as reported by logical-backup or physical-backup.")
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
              "Target of a point-in-time recovery from the archived binary logs:"
                  + " latest, a time such as 2026-11-22T10:15:00Z, or the last transaction to"
                  + " replay, such as 3e11fa47-71ca-11e1-9e33-c80aa9429562:23. With the prefix"
                  + " before:, that transaction is the first to leave out. If omitted, only"
                  + " the backup is restored.")
          @Nullable String until,
      @JsonPropertyDescription(SetHistories.DESCRIPTION)
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          @FormField(advanced = true)
          @Nullable String history,
      @JsonPropertyDescription(MysqlDumpLoad.TRUST_OWNERS) @FormField(advanced = true)
          @Nullable Boolean trustOwners,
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
          /* trustOwners= */ null,
          /* omit= */ null,
          /* mask= */ null);
    }

    private SourceParameters from() {
      return new SourceParameters(source, endpoint, region);
    }
  }

  public MysqlRestore(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public ActionDescriptor<Parameters> descriptor() {
    return new ActionDescriptor<>(NAME, Parameters.class, true, Engine.STOPPED, true);
  }

  @Override
  public String description() {
    return "Replaces the unit's data with a backup. The old data is moved aside.";
  }

  @Override
  public boolean restores() {
    return true;
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Optional<Masking> masking =
        Masking.of(
            parameters.mask(),
            new AcceptedOmissions(context.instance(), parameters.omit()),
            context);
    return MysqlDataLayout.of(context.instance())
        .exchange()
        .resume(NAME, parameters.overwrite())
        .orElseGet(() ->
            ReplayBase.of(context.instance())
                .map(base -> restoreInspected(base, parameters, context))
                .orElseGet(() ->
                    restore(plan(parameters, context), context.accounts(), masking, context)));
  }

  /** The target that the base has reached needs no bucket, where the backup may have expired. */
  private ActionResult restoreInspected(
      ReplayBase base, Parameters parameters, ActionContext context) {
    MysqlDataLayout layout = MysqlDataLayout.of(context.instance());
    String until = WantedEncoding.said(parameters.until(), "");
    return DataReplacement.run(
        layout,
        DataExchange.REPLACED,
        0,
        clock,
        (newData, staging) -> {
          boolean wasAtTarget = base.isAt(until);
          if (!wasAtTarget) {
            new InspectedReplay(base, context).run(plan(parameters, context), until);
          }
          new SnapshotCopy(context.instance()).discard();
          context.progress(new ActionContext.Progress(0, 0, "copying the changed files"));
          base.copyTo(newData, layout.exchange());
          if (wasAtTarget) {
            // The Secret's passwords may have changed since the last replay.
            try (PrivateServer server =
                PrivateServer.open(context.instance(), context.processes(), newData, staging)) {
              server.finish(
                  new AccountScript(context.instance(), context.accounts()).forRestored());
            }
          }
          return new ActionResult("the data are restored up to " + until, Map.of());
        });
  }

  /** Restores a full backup for a standby, whose accounts get these passwords. */
  public ActionResult seed(FoundBackup source, Accounts passwords, ActionContext context) {
    return restore(
        new Plan(source, /* trustsOwners= */ false, Optional.empty()),
        passwords,
        /* masking= */ Optional.empty(),
        context);
  }

  private static Plan plan(Parameters parameters, ActionContext context) {
    boolean hasData = MysqlDataLayout.of(context.instance()).exchange().hasData();
    if (hasData) {
      MysqlRestoreRules.requireSingleUnit(context.instance());
    }
    boolean isLatest = WantedEncoding.said(parameters.until(), "").equalsIgnoreCase("latest");
    Optional<BinlogRecoveryTarget> until =
        isLatest ? Optional.empty() : BinlogRecoveryTarget.parse(parameters.until());
    FoundBackup source = FoundBackup.find(parameters.from(), MysqlEngine.DESCRIPTOR, context);
    if (!ArchivedBackup.of(source).isFull()) {
      throw source.refusal(
          "a full %s or %s of MySQL".formatted(LogicalBackup.NAME, PhysicalBackup.NAME));
    }
    MysqlRestoreRules.checkVersion(source.manifest().version(), context.instance().version());
    new AcceptedOmissions(context.instance(), parameters.omit())
        .checkRestore(source.manifest(), hasData);
    SetHistory history =
        new SetHistories(source.store(), context)
            .continuing(
                source.place(), Instant.parse(source.manifest().ended()), parameters.history());
    return new Plan(
        source,
        Boolean.TRUE.equals(parameters.trustOwners()),
        (isLatest ? PointInTimePlan.findLatest(source, history) : until)
            .map(to ->
                PointInTimePlan.find(
                    source, history, to, String.valueOf(parameters.until()), context)));
  }

  /**
   * What to restore.
   *
   * @param source the full backup
   * @param history the binary logs to replay after it
   */
  record Plan(FoundBackup source, boolean trustsOwners, Optional<PointInTimePlan> history) {
    long bytes() {
      return source.bytes() + history.map(PointInTimePlan::bytes).orElse(0L);
    }

    ActionContext.Progress progress(long bytes, String message) {
      return new ActionContext.Progress(bytes, bytes(), message);
    }

    String resultMessage() {
      return "backup %s is restored%s"
          .formatted(source.place(), history.map(to -> " up to " + to.until()).orElse(""));
    }

    long stagingBytes() {
      return history.map(PointInTimePlan::stagingBytes).orElse(0L);
    }

    /**
     * Creates data at the target, from the snapshot on the volume if that leads there, and
     * otherwise from the backup.
     *
     * @param finish gets the server at the target, and stops it
     */
    Reached load(Path newData, Path staging, ActionContext context, Consumer<PrivateServer> finish)
        throws IOException {
      Optional<Reached> fromSnapshot =
          new SnapshotReplay(this, context).tryRun(newData, staging, finish);
      if (fromSnapshot.isPresent()) {
        return fromSnapshot.get();
      }
      context.progress(progress(0, "creating a data directory"));
      LongConsumer loaded = bytes -> context.progress(progress(bytes, "loading"));
      try (PrivateServer server =
          BackupLoader.open(source, trustsOwners, newData, staging, context, loaded)) {
        Reached reached = replayLogs(server, disabledEvents(), context);
        finish.accept(server);
        return reached;
      }
    }

    DisabledEvents disabledEvents() {
      return DisabledEvents.fromPosition(source.manifest().position());
    }

    /**
     * @param disabled the events that were disabled on the source when the server's data were
     *     copied
     */
    Reached replayLogs(PrivateServer server, DisabledEvents disabled, ActionContext context)
        throws IOException {
      Map<String, String> position = source.manifest().position();
      if (ArchivedBackup.of(source).isPhysical()) {
        position = Map.of(ArchivedBackup.GTID_SET, server.executed().toString());
      }
      EventStates events = RestoredEvents.read(server, disabled);
      Instant lastCommit = Instant.EPOCH;
      if (history.isPresent()) {
        LongConsumer replayed =
            bytes -> context.progress(progress(source.bytes() + bytes, "replaying binary logs"));
        var replay = new BinlogReplay(server, events, replayed, context::cancelled);
        GtidSet reached = replay.run(history.get());
        lastCommit = replay.lastCommit();
        position = Map.of(ArchivedBackup.GTID_SET, reached.toString());
      }
      enableEvents(server, events, lastCommit, context);
      return new Reached(position, lastCommit);
    }

    void finish(PrivateServer server, Accounts passwords, ActionContext context) {
      context.progress(progress(bytes(), "shuts down cleanly"));
      RestoredAccounts.finish(server, passwords, context);
    }
  }

  static void enableEvents(
      PrivateServer server, EventStates events, Instant lastCommit, ActionContext context) {
    List<String> enabled = RestoredEvents.enable(server, events, lastCommit);
    if (!enabled.isEmpty()) {
      context.log(
          "these events, which replication had disabled, are enabled again: "
              + String.join(", ", enabled));
    }
  }

  /**
   * The end of a replay.
   *
   * @param lastCommit the epoch if no log was replayed
   */
  record Reached(Map<String, String> position, Instant lastCommit) {}

  private ActionResult restore(
      Plan plan, Accounts passwords, Optional<Masking> masking, ActionContext context) {
    boolean hasSnapshot = new SnapshotFiles(context.instance(), context.processes()).exist();
    if (!hasSnapshot) {
      // An interrupted restore may have left the snapshot's other files.
      new SnapshotCopy(context.instance()).discard();
    }
    return DataReplacement.run(
        MysqlDataLayout.of(context.instance()),
        DataExchange.REPLACED,
        // Giving up the snapshot frees its space, so the space is checked only then.
        hasSnapshot ? 0 : plan.source().bytes() + plan.stagingBytes(),
        clock,
        (newData, staging) -> {
          Reached reached =
              plan.load(
                  newData, staging, context, server -> plan.finish(server, passwords, context));
          String warnings = new MysqlDumpLoad(plan.source(), staging).describeWarnings();
          if (masking.isPresent()) {
            masking.get().run(newData, staging);
          }
          context.progress(plan.progress(plan.bytes(), "replacing the data"));
          return new ActionResult(plan.resultMessage() + warnings, reached.position());
        });
  }
}
