package io.upm.operations.catalog;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.operations.catalog.StoredBackup.Content;
import io.upm.operations.unit.EngineReport;
import io.upm.records.catalog.ArchiveReport;
import io.upm.records.catalog.ArchiveReport.Gap;
import io.upm.records.catalog.ArchiveReport.State;
import io.upm.records.catalog.ArchiveReportCodec;
import io.upm.records.catalog.CatalogKeys;
import io.upm.records.time.StoredTime;
import io.upm.spi.action.BackupDescriptor;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the backup catalog from its two stored forms: manifests and Backup objects. No other code
 * of the host knows their keys. Has no side effects.
 */
public final class CatalogCodec {
  /** The field of a {@link BackupDescriptor#DEFINITION} with the time of the set's creation. */
  public static final String SET_CREATED = "created";

  /** The field with {@link DataOrigin#volumesCreated}. */
  public static final String VOLUMES_CREATED = "volumesCreated";

  /** The field with {@link DataOrigin#restored}. */
  public static final String RESTORED = "restored";

  /** The field with {@link DataOrigin#restoredFrom}. */
  public static final String RESTORED_FROM = "restoredFrom";

  /** Jackson would otherwise keep the field names of all manifests, which the bucket chooses. */
  private static final JsonMapper JSON =
      new JsonMapper(
          JsonFactory.builder().disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build());

  private CatalogCodec() {}

  /** Returns a missing node if the bytes aren't JSON. */
  public static JsonNode parse(byte[] manifest) {
    try {
      return JSON.readTree(manifest);
    } catch (IOException e) {
      return JSON.missingNode();
    }
  }

  /** Returns empty if the manifest is damaged. */
  public static Optional<StoredBackup> fromManifest(
      String id, String location, JsonNode manifest, boolean authenticated) {
    JsonNode position = manifest.path("position");
    Map<String, String> values =
        position
            .propertyStream()
            .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().asText()));
    Content content = id.contains("/") ? Content.PARTIAL : contentOf(values);
    return timeOf(content, values, word(manifest, "ended"))
        .filter(_ -> !word(manifest, "engine").isEmpty())
        .map(time ->
            new StoredBackup(
                id,
                location,
                content,
                word(manifest, "engine"),
                word(manifest, "version"),
                word(manifest, "method"),
                time,
                position.path(BackupDescriptor.BYTES).asLong(sum(manifest, "bytes")),
                position.path(BackupDescriptor.STORED_BYTES).asLong(sum(manifest, "storedBytes")),
                word(manifest, "keyId"),
                word(position, CatalogKeys.GENERATION),
                values,
                completeUntil(values, word(manifest, "began"), time),
                authenticated));
  }

  /** Returns empty unless the backup has succeeded, and is not being deleted. */
  public static Optional<StoredBackup> fromObject(Backup backup) {
    BackupStatus status = backup.getStatus();
    if (status == null
        || status.phase() != BackupStatus.Phase.SUCCEEDED
        || backup.getSpec().discarded()) {
      return Optional.empty();
    }
    Content content = contentOf(backup);
    var values = new HashMap<>(status.values());
    Optional.ofNullable(backup.getMetadata().getAnnotations().get(Names.ANNOTATION_DEFINITION))
        .ifPresent(definition -> values.put(BackupDescriptor.DEFINITION, definition));
    Optional.ofNullable(status.volumesCreationTime())
        .ifPresent(time -> values.put(VOLUMES_CREATED, time));
    return timeOf(content, status.values(), Objects.toString(status.completionTime(), ""))
        .map(time ->
            new StoredBackup(
                Objects.toString(backup.getMetadata().getName(), ""),
                Objects.toString(status.location(), ""),
                content,
                backup.getSpec().type(),
                Objects.toString(status.engineVersion(), ""),
                backup.getSpec().action(),
                time,
                Objects.requireNonNullElse(status.bytes(), 0L),
                Objects.requireNonNullElse(status.storedBytes(), 0L),
                /* keyId= */ "",
                status.values().getOrDefault(CatalogKeys.GENERATION, ""),
                values,
                completeUntil(status.values(), status.startTime(), time),
                /* authenticated= */ false));
  }

  /** Returns the catalog that a set's Backups and Units describe. */
  public static StoredSet fromObjects(
      String namespace, String name, List<Backup> backups, List<Unit> units) {
    var set =
        new StoredSet(
            namespace,
            name,
            backups.stream().flatMap(one -> fromObject(one).stream()).toList(),
            /* logArchive= */ false);
    boolean isContinuous =
        !set.bases().isEmpty() && isContinuedByArchive(set.bases().getLast().position());
    // Old log backups say nothing about the time since continuous archiving began, and vice versa.
    Optional<BackupStatus> lastLogBackup =
        backups.stream()
            .filter(one ->
                !isContinuous && contentOf(one) == Content.LOGS && !one.getSpec().discarded())
            .flatMap(one -> Stream.ofNullable(one.getStatus()))
            .filter(status -> status.completionTime() != null)
            .max(Comparator.comparing(status -> Objects.toString(status.completionTime(), "")));
    Optional<ArchiveReport> report =
        EngineReport.archiveOf(unitsThatContinue(set, backups, units))
            .filter(one ->
                one.lastObserved() == null
                    || set.logsUntil().filter(one.lastObserved()::isBefore).isEmpty())
            .or(() ->
                lastLogBackup
                    .filter(status -> status.phase() == BackupStatus.Phase.FAILED)
                    .map(_ ->
                        new ArchiveReport(
                            State.FAILING, set.logsUntil().orElse(Instant.EPOCH), List.of())));
    return new StoredSet(namespace, name, set.backups(), isContinuous, report, List.of());
  }

  /** Independent units all report as primaries. A restore continues the last backup's unit. */
  private static List<Unit> unitsThatContinue(
      StoredSet set, List<Backup> backups, List<Unit> units) {
    List<Unit> primaries =
        units.stream().filter(unit -> EngineReport.of(unit).isArchiving()).toList();
    if (primaries.size() < 2 || set.bases().isEmpty()) {
      return units;
    }
    return backups.stream()
        .filter(one -> Objects.equals(one.getMetadata().getName(), set.bases().getLast().id()))
        .flatMap(last ->
            primaries.stream()
                .filter(unit ->
                    last.getStatus().unit() != null
                        && last.getStatus().unit().equals(unit.getMetadata().getName())))
        .findFirst()
        .map(List::of)
        .orElse(units);
  }

  public static String setOf(Backup backup) {
    return Optional.ofNullable(backup.getSpec().unitSet())
        .orElseGet(() -> Objects.toString(backup.getSpec().unit(), "").replaceFirst("-\\d+$", ""));
  }

  public static Content contentOf(Backup backup) {
    if (backup.getSpec().takesSnapshot()) {
      return Content.SNAPSHOT;
    }
    Optional<BackupStatus> status = Optional.ofNullable(backup.getStatus());
    String ownFolder = "/%s/%s/".formatted(backup.getMetadata().getNamespace(), setOf(backup));
    if (status
        .map(BackupStatus::location)
        .orElse("")
        .matches(".*" + Pattern.quote(ownFolder) + "[^/]+/\\d{8}T[^/]+/?")) {
      return Content.PARTIAL;
    }
    String schedule = backup.getMetadata().getLabels().get(Names.LABEL_BACKUP_SCHEDULE);
    return Names.logSchedule(setOf(backup)).equals(schedule)
        ? Content.LOGS
        : contentOf(status.map(BackupStatus::values).orElse(Map.of()));
  }

  private static Content contentOf(Map<String, String> values) {
    if (!values.containsKey(BackupDescriptor.BASE)) {
      return Content.FULL;
    }
    return values.containsKey(CatalogKeys.UNTIL) ? Content.LOGS : Content.INCREMENTAL;
  }

  /** Whether the agents archive the logs after a backup, although the engine has log backups. */
  public static boolean isContinuedByArchive(Map<String, String> values) {
    return values.containsKey(BackupDescriptor.LOG_ARCHIVE);
  }

  /** Returns how far the logs reach, by the result of a log backup or a flush. */
  public static Optional<Instant> logsUntil(Map<String, String> values) {
    return StoredTime.parse(values.get(CatalogKeys.UNTIL));
  }

  /** 0.3.0 recorded only when a log file was uploaded, which says nothing during a backlog. */
  public static Optional<Instant> endOfLogFile(StoredBackup file) {
    boolean keptUp = file.position().getOrDefault(CatalogKeys.BACKLOG, "0").equals("0");
    return logsUntil(file.position()).or(() -> Optional.of(file.time()).filter(_ -> keptUp));
  }

  public static DataOrigin originOf(StoredBackup backup) {
    String text = backup.position().getOrDefault(BackupDescriptor.DEFINITION, "{}");
    JsonNode definition = parse(text.getBytes(StandardCharsets.UTF_8));
    return new DataOrigin(
        StoredTime.parse(definition.path(SET_CREATED).asText()),
        StoredTime.parse(
            backup
                .position()
                .getOrDefault(VOLUMES_CREATED, definition.path(VOLUMES_CREATED).asText())),
        definition.path(RESTORED).asBoolean(),
        Optional.ofNullable(definition.get(RESTORED_FROM))
            .map(from -> new DataOrigin.RestoredFrom(word(from, "backup"), word(from, "until"))));
  }

  /** Returns the gaps that a set's log backups and the head of its logs record. */
  public static List<Gap> recordedGaps(StoredSet set) {
    var gaps = new ArrayList<Gap>();
    Instant reached = Instant.EPOCH;
    for (StoredBackup logs : set.backups()) {
      if (logs.content() == Content.LOGS) {
        Map<String, String> values = logs.position();
        if (values.containsKey(BackupDescriptor.LOG_GAP)) {
          gaps.add(
              new Gap(reached, StoredTime.parse(values.get(CatalogKeys.FROM)).orElse(logs.time())));
        }
        gaps.addAll(ArchiveReportCodec.parseGaps(values.getOrDefault(CatalogKeys.GAPS, "")));
        StoredTime.parse(values.get(CatalogKeys.INCOMPLETE_SINCE))
            .ifPresent(since -> gaps.add(new Gap(since, logs.time())));
        reached = logs.time();
      }
    }
    return gaps;
  }

  private static Optional<Instant> timeOf(
      Content content, Map<String, String> values, String ended) {
    return content == Content.LOGS
        ? logsUntil(values)
        : StoredTime.parse(values.getOrDefault(CatalogKeys.FROM, ended));
  }

  private static Instant completeUntil(
      Map<String, String> values, @Nullable String began, Instant end) {
    return StoredTime.parse(values.get(CatalogKeys.COMPLETE_UNTIL))
        .or(() -> StoredTime.parse(began))
        .filter(end::isAfter)
        .orElse(end);
  }

  private static String word(JsonNode manifest, String field) {
    return manifest.path(field).asText().replaceAll("\\p{Cntrl}", "");
  }

  private static long sum(JsonNode manifest, String field) {
    return manifest
        .path("objects")
        .valueStream()
        .mapToLong(object -> object.path(field).asLong())
        .sum();
  }

  /** Returns the values that record when the storage has cut a snapshot. */
  public static Map<String, String> snapshotCutAt(String time) {
    return Map.of(CatalogKeys.FROM, time);
  }

  /** Reads the time that {@link #snapshotCutAt} has recorded. */
  public static Optional<String> snapshotCut(BackupStatus status) {
    return Optional.ofNullable(status.values().get(CatalogKeys.FROM));
  }
}
