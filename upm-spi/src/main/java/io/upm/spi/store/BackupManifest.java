package io.upm.spi.store;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Describes a backup. It is written after all its objects, and a backup without it doesn't exist.
 * It contains no secrets, and has what is needed to restore years later, manually if necessary.
 *
 * @param format the format of this record: {@value #FORMAT}
 * @param engine the id of the engine, such as {@code mysql}
 * @param version the version of the engine that wrote it
 * @param method how it was taken, such as {@code logical-backup}
 * @param namespace the namespace of the unit
 * @param set the unit's UnitSet
 * @param unit the unit's name
 * @param began the start time, in ISO 8601 and UTC
 * @param ended the end time
 * @param position its replication position, in the engine's terms
 * @param compression how its objects are compressed
 * @param keyId the {@link EncryptionKey#id()} of their encryption key; empty if they aren't
 *     encrypted
 * @param objects its objects, whose keys are relative to the manifest's location
 */
public record BackupManifest(
    int format,
    String engine,
    String version,
    String method,
    String namespace,
    String set,
    String unit,
    String began,
    String ended,
    Map<String, String> position,
    Encoding.Compression compression,
    String keyId,
    List<StoredObject> objects) {
  /** The only format so far. */
  public static final int FORMAT = 1;

  /** The name of the object that holds the manifest. */
  public static final String NAME = "manifest.json";

  /** The key in {@link #position} of the MAC that authenticates a manifest and its location. */
  public static final String MAC = "upm:mac";

  /** An action's secret of this name is "true" if it must refuse manifests without a valid MAC. */
  public static final String REQUIRE_AUTHENTICATION = "upm:require-authentication";

  /**
   * A unit's variable of this name is "true" if the same applies to the store that it archives its
   * logs in.
   */
  public static final String REQUIRE_AUTHENTICATION_VARIABLE = "BACKUP_REQUIRE_AUTHENTICATION";

  public BackupManifest {
    Objects.requireNonNull(engine, "engine");
    Objects.requireNonNull(version, "version");
    Objects.requireNonNull(method, "method");
    Objects.requireNonNull(compression, "compression");
    Objects.requireNonNull(keyId, "keyId");
    position = Map.copyOf(position);
    objects = List.copyOf(objects);
  }
}
