package io.upm.plugin.postgresql.backup;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.TimelineHistory;
import io.upm.plugin.postgresql.archive.UnarchivedWal;
import io.upm.plugin.postgresql.archive.WalHistory;
import io.upm.plugin.postgresql.archive.WalReplayPath;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.Quoted;
import io.upm.plugin.postgresql.client.SystemRoles;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.engine.StandbyStart;
import io.upm.plugin.postgresql.load.UpgradeTraces;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds a data directory from a base backup and WAL.
 *
 * <p>For a target time, PostgreSQL replays everything up to the first commit after that time. But
 * {@code DROP DATABASE} invalidates the database and deletes its files before it commits. If the
 * result has such a database, the recovery is repeated up to the last transaction before the time.
 *
 * @param unarchived the WAL on this unit's volume that continues the replay path
 */
record RestoredData(
    BaseFiles files,
    WalHistory archive,
    WalReplayPath replayPath,
    UnarchivedWal unarchived,
    ActionContext context) {
  private static final String INVALID_DATABASES =
      "COPY (SELECT datname FROM pg_catalog.pg_database WHERE datconnlimit = -2 OR dattablespace = 1663"
          + " AND pg_catalog.pg_stat_file('base/' || oid || '/PG_VERSION', true) IS NULL ORDER BY 1) TO %s";

  private static final String DATABASES_IN_UPGRADE =
      "COPY (SELECT encode(namesend(datname), 'hex') FROM pg_catalog.pg_database WHERE datallowconn AND datconnlimit <> -2"
          + " AND (pg_catalog.pg_stat_file('base/' || oid || '/PG_VERSION', true)).size > 0 AND EXISTS (%s)) TO %s";

  /** Besides {@link StandbyStart#CAPACITY}, a server needs these to keep all of the data. */
  private static final List<String> DATA_SETTINGS =
      List.of("max_replication_slots", "max_active_replication_origins", "track_commit_timestamp");

  /**
   * What the data directory contains.
   *
   * @param invalidDatabases the databases that were being dropped where the recovery ended
   * @param fence the fence of an online upgrade that the data had there
   */
  record Outcome(
      PrivateRecovery.EndPoint reached, List<String> invalidDatabases, Optional<Fence> fence) {}

  /**
   * A fenced server has the writer's commits only after a lag, which lasts as long as its own
   * upgrade.
   *
   * @param writer the unit that took the writes
   */
  record Fence(String since, String writer) {
    PluginException refusal(RecoveryTarget target) {
      return Place.wrong(
          "until",
          target.text(),
          ("a time before %s, or a backup without its logs. From then on the set was fenced in an online upgrade, so it may lack commits."
                  + " For later ones, restore from the UnitSet of %s, which took the writes")
              .formatted(since, writer));
    }
  }

  /** Creates the data directory, and promotes it at a target. */
  interface Replay {
    PrivateRecovery.EndPoint upTo(RecoveryTarget target) throws IOException;
  }

  Outcome build(RecoveryTarget target, Path data, Path staging) throws IOException {
    return build(target, data, staging, to -> recover(to, data, staging));
  }

  Outcome build(RecoveryTarget target, Path data, Path staging, Replay replay) throws IOException {
    Outcome atTime = adopt(replay.upTo(target), data, staging, context);
    if (atTime.fence().isPresent() && !target.text().isEmpty()) {
      throw atTime.fence().get().refusal(target);
    }
    if (atTime.invalidDatabases().isEmpty() || !target.isTime()) {
      return atTime;
    }
    String invalid = String.join(", ", atTime.invalidDatabases());
    context.log("recovering again, to stop before DROP DATABASE of " + invalid);
    Directories.delete(data);
    OptionalLong last = lastTransactionBefore(atTime.reached().lsn(), staging);
    RecoveryTarget beforeDrop =
        last.isPresent()
            ? target.throughRecordAt(last.getAsLong())
            : target.beforeRecordAt(replayPath.base().lsn());
    Outcome earlier = adopt(replay.upTo(beforeDrop), data, staging, context);
    boolean sameTransactions = earlier.reached().lastCommit().equals(atTime.reached().lastCommit());
    if (!earlier.invalidDatabases().isEmpty() || !sameTransactions) {
      throw Place.wrong(
          "until",
          target.text(),
          ("an earlier time, because DROP DATABASE had already started for %s; or %s"
                  + " to restore without it")
              .formatted(invalid, BasePoint.formatLsn(atTime.reached().lsn())));
    }
    return earlier;
  }

  OptionalLong lastTransactionBefore(long lsn, Path staging) throws IOException {
    Path scanned = Files.createDirectory(staging.resolve("scanned"));
    OptionalLong last =
        new LastTransaction(replayPath, archive, unarchived, context).before(lsn, scanned);
    Directories.delete(scanned);
    return last;
  }

  private PrivateRecovery.EndPoint recover(RecoveryTarget target, Path data, Path staging)
      throws IOException {
    Optional<PrivateRecovery.EndPoint> fromSnapshot =
        new SnapshotData(data, staging, context).replay(replayPath, archive, unarchived, target);
    if (fromSnapshot.isPresent()) {
      context.log("The data were restored from the volume's snapshot.");
      return fromSnapshot.get();
    }
    files.unpack(data, staging, context);
    Path wal = data.resolve("pg_wal");
    // The server reads pg_wal where the archive ends.
    for (Path segment : unarchived.files()) {
      Files.copy(segment, wal.resolve(segment.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
    PrivateRecovery.EndPoint reached =
        new PrivateRecovery(data, staging, context)
            .run(replayPath, /* firstFile= */ 0, archive, target)
            .orElse(null);
    if (reached == null) {
      context.log(
          "recovering again, because the database was idle from its last commit to "
              + target.text());
      Directories.delete(data);
      return recover(target.atEndOfWal(), data, staging);
    }
    return reached;
  }

  /** Makes promoted data those of this set, with an archive generation of their own. */
  static Outcome adopt(
      PrivateRecovery.EndPoint reached, Path data, Path staging, ActionContext context)
      throws IOException {
    ArchiveGeneration.startNew(data);
    TimelineHistory history = reached.history().afterRestore(ArchiveGeneration.of(data));
    Directories.write(data.resolve("pg_wal").resolve(history.name()), history.text());
    Path invalid = staging.resolve("invalid-databases");
    Path fence = staging.resolve("fence");
    adapt(data, invalid, fence, context);
    return new Outcome(
        reached,
        new String(Files.readAllBytes(invalid), StandardCharsets.UTF_8).lines().toList(),
        Files.readAllLines(fence).stream()
            .map(row -> row.split("\t", 2))
            .map(row -> new Fence(row[0], row[1]))
            .findFirst());
  }

  /**
   * Adapts the data to this set, and writes its invalid databases and its fence to files. That
   * start also proves that the set's parameters allow for the data's prepared transactions and
   * replication origins.
   */
  private static void adapt(Path data, Path invalid, Path fence, ActionContext context)
      throws IOException {
    Instance instance = context.instance();
    var statements = new ArrayList<>(SystemRoles.statements(instance, context.accounts()));
    // The subscriptions would consume changes from slots that the original's subscriptions still
    // need.
    statements.add("UPDATE pg_catalog.pg_subscription SET subenabled = false");
    if (RecoveryActions.isInspected(instance) || ClonedServer.isClone(instance)) {
      statements.add(lockOtherRoles(context));
    }
    statements.add(INVALID_DATABASES.formatted(Quoted.literal(invalid.toString())));
    statements.add(
        "COPY (%s) TO %s".formatted(UpgradeTraces.FIND_FENCE, Quoted.literal(fence.toString())));
    Path upgraded = invalid.resolveSibling("databases-in-upgrade");
    statements.add(
        DATABASES_IN_UPGRADE.formatted(UpgradeTraces.FIND, Quoted.literal(upgraded.toString())));
    runSingleUser(data, PostgresLogin.MAINTENANCE, statements, context);
    List<String> databases = readHexLines(upgraded);
    // The first removal takes the fence from all databases.
    for (String database : databases) {
      String findGap =
          "COPY (%s) TO %s"
              .formatted(
                  UpgradeTraces.findUnfinishedCopy(database), Quoted.literal(upgraded.toString()));
      runSingleUser(data, database, List.of(findGap, UpgradeTraces.SKIP_SEQUENCE_VALUES), context);
      if (Files.size(upgraded) > 0) {
        throw PluginException.user(
            ("Database %s lacks rows at this point, because an online upgrade was copying them again."
                    + " Restore another time, or restore from the set that took the writes.")
                .formatted(database));
      }
    }
    for (String database : databases) {
      runSingleUser(data, database, UpgradeTraces.removalFromRestoredDatabase(database), context);
    }
  }

  static List<String> readHexLines(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .map(hex -> new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8))
        .toList();
  }

  static void runSingleUser(
      Path data, String database, List<String> statements, ActionContext context)
      throws IOException {
    Instance instance = context.instance();
    Map<String, String> configured = SettingsFile.read(PostgresLayout.of(instance).configuration());
    var arguments =
        new ArrayList<>(
            List.of(
                "--single",
                "-D",
                data.toString(),
                "--config_file=/dev/null",
                "--search_path=pg_catalog",
                "--exit_on_error=on"));
    // Everything is flushed before it replaces the current data.
    arguments.addAll(
        List.of(
            "--shared_buffers=16MB",
            "--huge_pages=off",
            "--log_min_error_statement=panic",
            "--fsync=off"));
    Stream.concat(StandbyStart.CAPACITY.keySet().stream(), DATA_SETTINGS.stream())
        .filter(configured::containsKey)
        .forEach(name -> arguments.add("--" + name + "=" + configured.get(name)));
    arguments.addAll(List.of("--default_transaction_read_only=off", "--", database));
    PostgresPrograms.of(instance)
        .run(
            context.processes(),
            "postgres",
            arguments,
            String.join("\n", statements) + "\n",
            PrivateRecovery.UNLIMITED);
  }

  /** They have the passwords and privileges of that time, which may have been revoked since. */
  private static String lockOtherRoles(ActionContext context) {
    return PostgresEngine.DESCRIPTOR.accounts().stream()
        .map(context.instance()::user)
        .filter(user -> context.accounts().password(user).isPresent())
        .map(Quoted::literal)
        .collect(
            Collectors.joining(
                ", ",
                "UPDATE pg_catalog.pg_authid SET rolcanlogin = false, rolpassword = NULL WHERE rolname NOT IN (",
                ")"));
  }
}
