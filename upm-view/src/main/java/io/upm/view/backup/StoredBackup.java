package io.upm.view.backup;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import io.upm.spi.action.BackupDescriptor;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A complete backup in a bucket, as its manifest describes it.
 *
 * @param id the name of its folder, below that of its set
 * @param time the earliest time that it can be restored to; for archived logs, the latest
 * @param bytes the size of its data before compression
 * @param keyId the id of its encryption key; empty if it isn't encrypted
 * @param generation differs between databases that had the same name; empty if the engine records
 *     none
 * @param position the values that the backup action has recorded
 */
public record StoredBackup(
    String id,
    String location,
    Content content,
    String type,
    String version,
    String action,
    Instant time,
    long bytes,
    long storedBytes,
    String keyId,
    String generation,
    @JsonIgnore Map<String, String> position) {

  /** What a backup contains. */
  public enum Content {
    @JsonProperty("full")
    FULL,
    @JsonProperty("incremental")
    INCREMENTAL,
    /** The logs since the previous backup. */
    @JsonProperty("logs")
    LOGS,
    /** Part of the data, such as one database. */
    @JsonProperty("partial")
    PARTIAL
  }

  /** Parses a manifest. Returns empty if it isn't one. */
  public static Optional<StoredBackup> of(String id, String location, JsonNode manifest) {
    JsonNode position = manifest.path("position");
    boolean continues = position.has(BackupDescriptor.BASE);
    Content content =
        id.contains("/")
            ? Content.PARTIAL
            : !continues
                ? Content.FULL
                : position.has("recoverableUntil") ? Content.LOGS : Content.INCREMENTAL;
    String time =
        position
            .path(content == Content.LOGS ? "recoverableUntil" : "recoverableFrom")
            .asText(manifest.path("ended").asText());
    try {
      return Optional.of(
          new StoredBackup(
              id,
              location,
              content,
              word(manifest, "engine"),
              word(manifest, "version"),
              word(manifest, "method"),
              Instant.parse(time),
              position.path(BackupDescriptor.BYTES).asLong(sum(manifest, "bytes")),
              position.path(BackupDescriptor.STORED_BYTES).asLong(sum(manifest, "storedBytes")),
              word(manifest, "keyId"),
              word(position, "life"),
              position
                  .propertyStream()
                  .collect(
                      Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().asText()))));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** Whether a new UnitSet can start from it. */
  public boolean startsSet() {
    return content == Content.FULL || content == Content.INCREMENTAL;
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
}
