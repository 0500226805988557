package io.upm.operations.catalog;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.Map;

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
 * @param completeUntil it has every commit up to this time, but may lack those during its upload
 * @param authenticated whether its manifest was read, and verified with the store's encryption key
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
    @JsonIgnore Map<String, String> position,
    @JsonIgnore Instant completeUntil,
    boolean authenticated) {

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
    PARTIAL,
    /** A snapshot of a volume, which only its Backup object lists. */
    @JsonProperty("snapshot")
    SNAPSHOT
  }

  /** Whether a new UnitSet can start from it. */
  public boolean startsSet() {
    return content == Content.FULL || content == Content.INCREMENTAL;
  }

  /** Returns the folder of the set that took it, unless it is partial. */
  public String folder() {
    return location.replaceFirst("[^/]+/$", "");
  }
}
