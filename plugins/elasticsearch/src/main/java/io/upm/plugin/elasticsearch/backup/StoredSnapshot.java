package io.upm.plugin.elasticsearch.backup;

import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.config.VolumeState;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.SourceParameters;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.Locale;
import java.util.stream.Stream;

/** A backup, which is a manifest in the bucket that names a snapshot in a cluster's repository. */
record StoredSnapshot(FoundBackup backup, S3Repository repository) {
  static final String CLUSTER_UUID = "clusterUuid";
  static final String SNAPSHOT = "snapshot";

  static StoredSnapshot find(SourceParameters source, ActionContext context) {
    FoundBackup backup = FoundBackup.find(source, ElasticsearchEngine.DESCRIPTOR, context);
    if (Stream.of(CLUSTER_UUID, SNAPSHOT)
        .anyMatch(key -> !position(backup.manifest(), key).matches("[\\w-]+"))) {
      throw backup.refusal("a backup whose manifest names a snapshot");
    }
    Place place = S3Repository.placeFor(backup.place(), position(backup.manifest(), CLUSTER_UUID));
    return new StoredSnapshot(
        backup,
        S3Repository.at(place, place.location(source.endpoint(), source.region(), context))
            .withCredentialsOf(context));
  }

  static String position(BackupManifest manifest, String key) {
    return manifest.position().getOrDefault(key, "");
  }

  /** The snapshot of a backup is named after the backup's folder. */
  static String nameFor(Place backup) {
    return "upm-"
        + backup
            .prefix()
            .substring(backup.parent().prefix().length())
            .replace("/", "")
            .toLowerCase(Locale.ROOT);
  }

  /** Returns the locations of the backups in a folder. */
  static Stream<Place> listBackups(Place folder, ObjectStore store) {
    return store.list(folder.prefix()).stream()
        .filter(key -> key.endsWith("/" + BackupManifest.NAME))
        .map(key ->
            new Place(
                folder.bucket(), key.substring(0, key.length() - BackupManifest.NAME.length())));
  }

  String name() {
    return position(backup.manifest(), SNAPSHOT);
  }

  String clusterUuid() {
    return position(backup.manifest(), CLUSTER_UUID);
  }

  String path() {
    return repository.path() + "/" + name();
  }

  /**
   * Returns whether this node's cluster took the snapshot. The namespace is compared too, because
   * volumes that were copied to another namespace have the same cluster UUID.
   */
  boolean isFromClusterOf(Instance instance) {
    return backup.manifest().namespace().equals(instance.identity().namespace())
        && VolumeState.read(instance)
            .filter(volume -> volume.clusterUuid().equals(clusterUuid()))
            .isPresent();
  }

  void requireReadableBy(EngineVersion version) {
    EngineVersion backupVersion = backup.version();
    if (backupVersion.compareTo(version) > 0 || version.at(0) - backupVersion.at(0) > 1) {
      throw Place.wrong(
          "source",
          backup.place().toString(),
          "a backup of version %s or an earlier one, back to the previous major version; this one is of %s"
              .formatted(version, backupVersion));
    }
  }
}
