package io.upm.plugin.postgresql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.DatabaseLife;
import io.upm.plugin.postgresql.archive.ReadyWal;
import io.upm.plugin.postgresql.archive.UnarchivedWal;
import io.upm.plugin.postgresql.archive.WalRoute;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionDescriptor;
import io.upm.spi.action.ActionDescriptor.Engine;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.AgentAction;
import io.upm.spi.instance.Instance;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores a base backup, optionally up to a point in the archived WAL. The restore runs next to
 * the current data directory. That is moved aside only when the new data has reached the target and
 * has been started once more.
 */
public final class PostgresRestore implements AgentAction<PostgresRestore.Wanted> {
  /**
   * How long to wait for each WAL file of a server that was just stopped. A standby waits a minute
   * before it archives a file.
   */
  private static final Duration ARCHIVING = Duration.ofSeconds(90);

  private final InstantSource clock;
  private final Consumer<Instance> initialize;

  /** The location of the backup, and the recovery target. */
  public record Wanted(
      @JsonPropertyDescription("Location of the backup, as physical-backup reported it.")
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String source,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @Nullable String region,
      @JsonPropertyDescription(DataExchange.OVERWRITE)
          @Pattern(regexp = Place.TRUTH, message = Place.TRUTH_WORDS)
          @Nullable String overwrite,
      @JsonPropertyDescription(
              "Target of a point-in-time recovery from the archived WAL: "
                  + RecoveryTarget.FORMS
                  + ". Without it, only the backup is restored.")
          @Nullable String until) {}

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
  public ActionDescriptor<Wanted> descriptor() {
    return new ActionDescriptor<>("restore", Wanted.class, true, Engine.STOPPED, true);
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
  public void precheck(Wanted wanted, ActionContext context) {
    DataExchange exchange = PostgresLayout.of(context.instance()).exchange();
    exchange.checkOverwrite(wanted.overwrite());
    if (follows(context.instance())) {
      return;
    }
    BaseFiles files = find(wanted, context);
    RecoveryTarget target = target(wanted, files);
    // WAL that the archive lacks now may still be uploading, and the restore waits for it.
    if (owed(files, context.instance()) == 0) {
      route(files, target, context.instance());
    }
    exchange.checkRoom(files.room());
  }

  @Override
  public ActionResult run(Wanted wanted, ActionContext context) {
    DataExchange exchange = PostgresLayout.of(context.instance()).exchange();
    return exchange
        .resume("restore", wanted.overwrite())
        .orElseGet(() -> restore(wanted, exchange, context));
  }

  /**
   * Each restore starts its own archive generation, so only the first unit of a new set restores.
   * The others are cloned from it.
   */
  private static boolean follows(Instance instance) {
    return PostgresEngine.replicates(instance.mode())
        && !PostgresLayout.of(instance).exchange().hasData()
        && instance.peers().stream()
            .anyMatch(peer -> peer.ordinal() < instance.identity().ordinal());
  }

  private ActionResult restore(Wanted wanted, DataExchange exchange, ActionContext context) {
    if (follows(context.instance())) {
      initialize.accept(context.instance());
      return new ActionResult(
          "nothing is restored here, because this unit is cloned from the set's primary", Map.of());
    }
    BaseFiles files = find(wanted, context);
    RecoveryTarget target = target(wanted, files);
    if (!target.text().isEmpty()) {
      awaitOwnWal(files, target, context);
    }
    WalRoute route = route(files, target, context.instance());
    UnarchivedWal own = ownWal(route, target, context.instance());
    long waiting =
        target.isLatest() && route.files() > 0 ? files.shelf().backlog(route.lastName()) : 0;
    long backlog = Math.max(0, waiting - own.files().size());
    return exchange.replace(
        DataExchange.REPLACED,
        files.room(),
        clock,
        (made, staging) -> {
          RestoredData.Outcome outcome =
              new RestoredData(files, route, own, context).build(target, made, staging);
          return new ActionResult(sentence(files, target, outcome, backlog), values(outcome, made));
        });
  }

  private static Map<String, String> values(RestoredData.Outcome outcome, Path made) {
    var values = new HashMap<String, String>();
    values.put("lsn", BasePoint.text(outcome.reached().lsn()));
    values.put("life", DatabaseLife.of(made));
    outcome.reached().lastCommit().ifPresent(time -> values.put("lastCommit", time));
    if (!outcome.invalidDatabases().isEmpty()) {
      values.put("invalidDatabases", String.join(", ", outcome.invalidDatabases()));
    }
    return values;
  }

  private static String sentence(
      BaseFiles files, RecoveryTarget target, RestoredData.Outcome outcome, long backlog) {
    return "backup %s is restored".formatted(files.backup().place())
        + (target.text().isEmpty() ? "" : " up to " + target.text())
        + outcome.reached().lastCommit().map(time -> " (last commit: " + time + ")").orElse("")
        + (outcome.invalidDatabases().isEmpty()
            ? ""
            : "; DROP DATABASE had already started for %s, which can't be used"
                .formatted(String.join(", ", outcome.invalidDatabases())))
        + (backlog == 0
            ? ""
            : "; the archive was behind, so it lacks at least %d of the original's WAL files"
                .formatted(backlog));
  }

  private static UnarchivedWal ownWal(WalRoute route, RecoveryTarget target, Instance instance) {
    UnarchivedWal own =
        target.text().isEmpty() ? UnarchivedWal.NONE : UnarchivedWal.after(route, instance);
    if (target.isLatest() && own.gap().isPresent()) {
      throw Place.wrong(
          "until", target.text(), "a point before the gap, or a later backup: " + own.gap().get());
    }
    return own;
  }

  private static BaseFiles find(Wanted wanted, ActionContext context) {
    Instance instance = context.instance();
    if (PostgresLayout.of(instance).exchange().hasData()
        && PostgresEngine.replicates(instance.mode())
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
            new SourceParameters(wanted.source(), wanted.endpoint(), wanted.region()), context);
    if (files.backup().version().at(0) != PostgresEngine.major(instance)) {
      throw Place.wrong(
          "source",
          wanted.source(),
          "a backup of PostgreSQL %d; this one is from %s"
              .formatted(PostgresEngine.major(instance), files.backup().version()));
    }
    return files;
  }

  private static RecoveryTarget target(Wanted wanted, BaseFiles files) {
    return RecoveryTarget.of(WantedEncoding.said(wanted.until(), ""), files.point());
  }

  private static WalRoute route(BaseFiles files, RecoveryTarget target, Instance instance) {
    if (target.text().isEmpty()) {
      return WalRoute.none(files.point());
    }
    WalRoute route = files.shelf().route(files.point());
    if (target.isLatest() && route.gap().isPresent()) {
      throw Place.wrong(
          "until",
          target.text(),
          "a point before the gap, or a later backup: " + route.gap().get());
    }
    if (target.isLatest()
        && route.files() == 0
        && UnarchivedWal.after(route, instance).files().isEmpty()) {
      throw Place.wrong(
          "until",
          target.text(),
          "none, because %s has no WAL since this backup".formatted(files.shelf().place()));
    }
    return route;
  }

  /** Returns how many WAL files of the backup's generation this unit has yet to archive. */
  private static int owed(BaseFiles files, Instance instance) {
    return ReadyWal.all(instance).stream()
        .filter(ready -> new ArchiveSettings(instance).isOn() && !ready.names().isEmpty())
        .filter(ready -> DatabaseLife.of(ready.data()).equals(files.point().life()))
        .mapToInt(ready -> ready.names().size())
        .sum();
  }

  /** The data that is being replaced may have the only copy of the newest WAL. */
  private static void awaitOwnWal(BaseFiles files, RecoveryTarget target, ActionContext context) {
    int left = owed(files, context.instance());
    long moved = System.nanoTime();
    while (left > 0 && System.nanoTime() - moved < ARCHIVING.toNanos()) {
      context.progress(new Progress(0, left, "waiting until this unit's WAL files are archived"));
      PrivateRecovery.pause();
      int now = owed(files, context.instance());
      moved = now < left ? System.nanoTime() : moved;
      left = now;
    }
    // With any other target, the recovery itself fails if WAL is missing.
    if (target.isLatest() && left > 0) {
      throw PluginException.retryable(
          "this unit has WAL that is not archived yet, which a restore until latest would lack",
          null);
    }
  }
}
