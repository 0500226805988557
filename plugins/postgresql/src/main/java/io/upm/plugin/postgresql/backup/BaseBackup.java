package io.upm.plugin.postgresql.backup;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.AuthenticatedStore;
import io.upm.plugin.kit.backup.BackupParameters;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.NewBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.plugin.kit.ownership.GuardedBackupAction;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveGeneration;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.plugin.postgresql.archive.BasePoint;
import io.upm.plugin.postgresql.archive.FastChecksums;
import io.upm.plugin.postgresql.archive.WalArchive;
import io.upm.plugin.postgresql.client.PostgresClient;
import io.upm.plugin.postgresql.client.PostgresFailure;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.manifest.SignedManifests;
import io.upm.records.time.TypedPeriod;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.ActionContext.Progress;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.action.FormField;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.Feed;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Streams the server's files to the object store, with the WAL that makes them consistent, so the
 * backup needs no archive. An incremental backup has the blocks that changed since the last full
 * one.
 */
public final class BaseBackup extends GuardedBackupAction<BaseBackup.Parameters> {
  static final String DATA = "data.tar";
  static final String PG_MANIFEST = "backup_manifest";

  /**
   * Followed by the name of a full backup, this names the first object of a backup that may depend
   * on it.
   */
  static final String BASE_MARKER_PREFIX = "from-";

  private static final java.util.regex.Pattern RANGE =
      java.util.regex.Pattern.compile("^\\{ \"Timeline\": (\\d+),.* \"End-LSN\": \"([^\"]+)\"");

  /**
   * Matches the server's errors when it can't determine what has changed
   * (basebackup_incremental.c).
   */
  private static final String INCREMENTAL_UNAVAILABLE =
      "(?s).*(WAL summar|manifest requires|found in manifest).*";

  /** Scheduled backups don't start on the second, which must not postpone a full one. */
  private static final Duration START_JITTER = Duration.ofMinutes(10);

  /** The {@link BackupParameters}, and the backup type. */
  public record Parameters(
      @JsonPropertyDescription(BackupParameters.DESTINATION)
          @NotNull
          @Pattern(regexp = Place.FORM, message = Place.WORDS)
          String destination,
      @JsonPropertyDescription(BackupParameters.ENDPOINT)
          @Pattern(regexp = Place.URL, message = Place.URL_WORDS)
          @FormField(advanced = true)
          @Nullable String endpoint,
      @JsonPropertyDescription(BackupParameters.REGION) @FormField(advanced = true)
          @Nullable String region,
      @JsonPropertyDescription(BackupParameters.COMPRESSION)
          @Pattern(
              regexp = WantedEncoding.COMPRESSION + "|true|false",
              message = WantedEncoding.COMPRESSION_WORDS)
          @FormField(
              advanced = true,
              choices = {"zstd", "gzip", "none"})
          @Nullable String compression,
      @JsonPropertyDescription(WantedEncoding.DESCRIPTION)
          @Pattern(regexp = WantedEncoding.ENCRYPTION, message = WantedEncoding.ENCRYPTION_WORDS)
          @FormField(advanced = true)
          @Nullable String encryption,
      @JsonPropertyDescription(
              "full (the default), or incremental, which has the changes since the last"
                  + " full backup and needs PostgreSQL 17 or later.")
          @Pattern(regexp = "(full|incremental)?", message = "full or incremental")
          @Nullable String backupType,
      @JsonPropertyDescription(
              "Takes an incremental backup unless the last full one is this old, such as 7d. Before PostgreSQL 17, every backup is a full one.")
          @FormField(advanced = true)
          @Nullable String fullEvery) {
    public Parameters {
      if (fullEvery != null && !fullEvery.isEmpty() && !TypedPeriod.isValid(fullEvery)) {
        throw new IllegalArgumentException(
            "fullEvery is \"%s\": %s".formatted(fullEvery, TypedPeriod.advice(fullEvery)));
      }
    }

    /**
     * Returns after which time a full backup must have begun to be the base; empty for a full
     * backup.
     */
    Optional<Instant> oldestBase(Instant now) {
      if (fullEvery == null || fullEvery.isEmpty() || "full".equals(backupType)) {
        return Optional.of(Instant.MIN).filter(_ -> "incremental".equals(backupType));
      }
      return TypedPeriod.parse(fullEvery).map(period -> now.minus(period).plus(START_JITTER));
    }

    /** Manifests for unit-operator give the compression as true or false. */
    private BackupParameters common() {
      String algorithm =
          "true".equals(compression) ? "zstd" : "false".equals(compression) ? "none" : compression;
      return new BackupParameters(destination, endpoint, region, algorithm, encryption);
    }
  }

  public BaseBackup(InstantSource clock) {
    super(PostgresEngine.DESCRIPTOR, BaseBackups.METHOD, Parameters.class, clock);
  }

  @Override
  public String description() {
    return "Takes an online base backup and uploads it to an object store.";
  }

  @Override
  public ActionResult run(Parameters parameters, ActionContext context) {
    Instance instance = context.instance();
    boolean incremental = "incremental".equals(parameters.backupType());
    if (incremental && PostgresEngine.majorVersion(instance) < 17) {
      throw Place.wrong("backupType", parameters.backupType(), "full before PostgreSQL 17");
    }
    BackupSource.requireCurrentData(context);
    UnloggedTables unlogged = UnloggedTables.find(_ -> true, context);
    try (NewBackup backup = begin(parameters.common(), context);
        PostgresSession session =
            PostgresSession.openLocal(instance, context.accounts(), Duration.ofMinutes(1))) {
      if (FastChecksums.areChosen(PostgresLayout.of(instance).data())) {
        backup.useFastChecksums();
      }
      long segmentBytes = prepare(session);
      Instant completeUntil = completeUntil(session);
      long bytes = Directories.size(PostgresLayout.of(instance).data().resolve("base"));
      Optional<Instant> oldestBase =
          parameters
              .oldestBase(clock().instant())
              .filter(_ -> PostgresEngine.majorVersion(instance) >= 17);
      return FileWork.get(
          "the backup_manifest can't be saved",
          () -> {
            try (StagingFolder staging = StagingFolder.make(instance.layout().data(), ".backup-")) {
              return new BackupRun(backup, unlogged, staging.path(), context, clock(), bytes)
                  .run(oldestBase, segmentBytes, completeUntil);
            }
          });
    } catch (SQLException e) {
      throw PostgresFailure.queryFailed(e);
    }
  }

  static String baseMarker(Place full) {
    return BASE_MARKER_PREFIX + full.prefix().replaceFirst(".*/([^/]+)/$", "$1");
  }

  /**
   * The WAL is fetched last, so a temporary slot retains it until then. Returns the WAL segment
   * size.
   */
  private static long prepare(PostgresSession session) throws SQLException {
    refuseTablespaces(session, "a physical-backup");
    session.run(
        "SELECT pg_create_physical_replication_slot('backup_' || pg_backend_pid(), true, true)");
    return Long.parseLong(
        session.value("SELECT setting FROM pg_settings WHERE name = 'wal_segment_size'"));
  }

  static void refuseTablespaces(PostgresSession session, String backup) throws SQLException {
    String tablespace = session.value("SELECT spcname FROM pg_tablespace WHERE oid >= 16384");
    if (!tablespace.isEmpty()) {
      throw PluginException.user(
          "tablespace %s can't be part of %s. Move its tables to pg_default and drop it"
              .formatted(tablespace, backup));
    }
  }

  static Instant completeUntil(PostgresSession session) throws SQLException {
    return Instant.ofEpochSecond(
        Long.parseLong(
            session.value(
                """
                SELECT floor(extract(epoch FROM CASE WHEN pg_is_in_recovery()
                  THEN greatest(pg_last_xact_replay_timestamp(), checkpoint_time) ELSE now() END))::bigint
                FROM pg_control_checkpoint()
                """)));
  }

  private record BackupRun(
      NewBackup backup,
      UnloggedTables unlogged,
      Path staging,
      ActionContext context,
      InstantSource clock,
      long dataBytes) {
    ActionResult run(Optional<Instant> oldestBase, long segmentBytes, Instant completeUntil)
        throws IOException {
      String generation = ArchiveGeneration.of(PostgresLayout.of(context.instance()).data());
      Optional<Place> base =
          oldestBase.isPresent() ? tryIncremental(generation, oldestBase.get()) : Optional.empty();
      if (base.isEmpty()) {
        streamBackup(List.of());
      }
      backup.putFile(PG_MANIFEST, staging.resolve(PG_MANIFEST), bytes -> {});
      Map<String, String> position = new HashMap<>(endPoint(generation, segmentBytes).position());
      position.put(CatalogKeys.COMPLETE_UNTIL, completeUntil.toString());
      base.ifPresent(full -> position.put(BackupDescriptor.BASE, full.toString()));
      if (!generation.equals(ArchiveGeneration.of(PostgresLayout.of(context.instance()).data()))) {
        throw PluginException.retryable("a new WAL archive was started during the backup", null);
      }
      position.putAll(unlogged.rows().manifestValues());
      backup.publish(position);
      position.put("backupType", base.isPresent() ? "incremental" : "full");
      position.put("archive", archiveLocation(generation));
      return unlogged.addTo(backup.result(position));
    }

    /**
     * Returns the full backup that the increment is based on, or empty if the caller must take a
     * full backup instead.
     */
    private Optional<Place> tryIncremental(String generation, Instant oldestBase)
        throws IOException {
      Optional<BaseBackups.Entry> full =
          BaseBackups.readable(
                  backup.place().parent(),
                  generation,
                  AuthenticatedStore.forHousekeeping(backup.store()))
              .filter(entry -> !entry.manifest().position().containsKey(BackupDescriptor.BASE))
              .findFirst();
      String key = Place.encryptionKey(context).map(EncryptionKey::id).orElse("");
      if (full.isEmpty() || !List.of("", key).contains(full.get().manifest().keyId())) {
        context.log(
            "taking a full backup, because this data has none that this Secret can decrypt");
        return Optional.empty();
      }
      if (backup.isAuthenticated() && !SignedManifests.hasMac(full.get().manifest())) {
        context.log("taking a full backup, because the previous one is not authenticated");
        return Optional.empty();
      }
      if (Instant.parse(full.get().manifest().began()).isBefore(oldestBase)) {
        return Optional.empty();
      }
      Place base = full.get().place();
      Path marker = Files.writeString(staging.resolve(BASE_MARKER_PREFIX), base + "\n");
      backup.putFile(baseMarker(base), marker, bytes -> {});
      Path files = staging.resolve("base");
      FoundBackup.of(base, full.get().manifest(), backup.store(), context)
          .getFile(PG_MANIFEST, files, bytes -> {});
      try {
        streamBackup(List.of("--incremental=" + files));
      } catch (PluginException e) {
        if (!String.valueOf(e.getMessage()).matches(INCREMENTAL_UNAVAILABLE)) {
          throw e;
        }
        context.log(
            "taking a full backup, because this server can't determine what changed since " + base);
        return Optional.empty();
      }
      // A concurrent discard may have checked for markers before this one was written.
      if (backup.store().manifest(base.prefix()).isEmpty()) {
        throw PluginException.retryable(
            "the full backup " + base + " that this one depends on was removed in the meantime",
            null);
      }
      return Optional.of(base);
    }

    private void streamBackup(List<String> extraArguments) {
      var arguments =
          new ArrayList<>(
              List.of(
                  "--pgdata=-",
                  "--format=tar",
                  "--wal-method=fetch",
                  "--checkpoint=fast",
                  "--no-estimate-size"));
      arguments.addAll(extraArguments);
      ProcessSpec program =
          PostgresClient.superuser(context).spec("pg_basebackup", "postgres", arguments);
      // The size of an increment isn't known in advance.
      LongConsumer progress =
          bytes ->
              context.progress(
                  new Progress(
                      bytes,
                      extraArguments.isEmpty() ? Math.max(bytes, dataBytes) : 0,
                      "uploading"));
      // The backup_manifest says where the backup ends. An incremental backup needs it without the
      // other files.
      backup.putTar(DATA, Feed.of(program), staging.resolve(PG_MANIFEST), progress);
    }

    /**
     * A standby may switch timelines during the backup. The manifest then has a WAL range for each
     * timeline.
     */
    private BasePoint endPoint(String generation, long segmentBytes) throws IOException {
      try (Stream<String> lines =
          Files.lines(staging.resolve(PG_MANIFEST), StandardCharsets.ISO_8859_1)) {
        return lines
            .flatMap(line -> RANGE.matcher(line).results())
            .map(range ->
                new BasePoint(
                    generation,
                    Long.parseLong(range.group(1)),
                    BasePoint.lsn(range.group(2)),
                    clock.instant().truncatedTo(ChronoUnit.MICROS),
                    segmentBytes))
            .max(Comparator.comparing(BasePoint::timeline))
            .orElseThrow(() -> new IOException("it lists no WAL range"));
      }
    }

    private String archiveLocation(String generation) {
      var settings = ArchiveSettings.of(context.instance());
      Place set = backup.place().parent();
      if (settings.isEnabled() && settings.backupLocation(backup.store()).equals(set)) {
        return new WalArchive(set, generation, backup.store()).place().toString();
      }
      context.log(
          ("point-in-time recovery from this backup is not possible, because"
                  + " spec.env.%s of the UnitSet is not this destination")
              .formatted(ArchiveSettings.DESTINATION));
      return "none";
    }
  }
}
