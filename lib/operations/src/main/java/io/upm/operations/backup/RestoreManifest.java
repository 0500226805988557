package io.upm.operations.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.StoredBackup;
import io.upm.operations.catalog.StoredSet;
import io.upm.records.standby.SetHistory;
import io.upm.spi.action.BackupDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Builds the manifest of a UnitSet that starts from a backup. Has no side effects. */
public final class RestoreManifest {

  /** Indexes and logs make the restored data larger than a dump. */
  private static final int VOLUME_PER_BACKUP_BYTE = 4;

  private static final long MIN_VOLUME_GIB = 10;

  private RestoreManifest() {}

  /**
   * @throws ViewException if a set like the original can't hold the backup
   */
  public static void requireNoObstacle(StoredBackup base) {
    String obstacle = base.position().get(BackupDescriptor.RESTORE_OBSTACLE);
    if (obstacle != null) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "Backup %s needs a manifest for the new set, because %s. Pass one with: upm restore NAME -f FILE"
              .formatted(base.id(), obstacle.replaceAll("\\p{Cntrl}", "")));
    }
  }

  /**
   * Returns the manifest.
   *
   * @param given the fields of the spec that the user chose; the backup determines the others
   * @throws ViewException if they are of another engine than the backup
   */
  public static ObjectNode build(
      JsonNode metadata, JsonNode given, String store, StoredSet source, RestoreChoice choice) {
    StoredBackup base = choice.base();
    String type = given.path("type").asText(base.type());
    if (!type.equals(base.type())) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "spec.type is \"%s\", but backup %s is of %s".formatted(type, base.id(), base.type()));
    }
    ObjectNode manifest =
        JsonNodeFactory.instance
            .objectNode()
            .put("apiVersion", Names.API_VERSION)
            .put("kind", "UnitSet");
    manifest.set("metadata", metadata);
    ObjectNode spec = manifest.putObject("spec").put("type", type);
    // A backup's version ends in its edition if the engine's editions share version numbers.
    String[] versionAndEdition = base.version().split("\\+(?=[a-z][a-z0-9-]*$)", 2);
    spec.put("version", versionAndEdition[0]);
    if (versionAndEdition.length > 1) {
      spec.put("edition", versionAndEdition[1]);
    }
    String units = base.position().getOrDefault(BackupDescriptor.RESTORE_UNITS, "");
    spec.put("units", units.matches("\\d{1,3}") ? Integer.parseInt(units) : 1);
    Optional.ofNullable(base.position().get(BackupDescriptor.RESTORE_MODE))
        .ifPresent(mode -> spec.putObject("topology").put("mode", mode));
    if (!given.has("storages")) {
      spec.put("storageSize", volumeSize(source, base));
    }
    given.properties().forEach(field -> spec.set(field.getKey(), field.getValue()));
    ObjectNode parameters =
        spec.putObject("restoreFrom")
            .put("store", store)
            .putObject("parameters")
            .put(BackupDescriptor.SOURCE, base.location());
    given
        .at("/restoreFrom/parameters")
        .propertyStream()
        .filter(entry ->
            !Set.of(BackupDescriptor.SOURCE, SetHistory.PARAMETER, "until", "endpoint", "region")
                .contains(entry.getKey()))
        .forEach(entry -> parameters.set(entry.getKey(), entry.getValue()));
    if (!choice.until().isEmpty()) {
      parameters.put("until", choice.until());
      source.folderIfInherited(base).ifPresent(own -> parameters.put(SetHistory.PARAMETER, own));
    }
    return manifest;
  }

  /**
   * Gives a spec the edition that wrote the backup. The source set may be gone, or have changed its
   * edition since.
   *
   * @param declared the engine's editions that have their own versions
   * @param ofBackup the one that the backup's version belongs to; empty for the standard edition
   */
  public static ObjectNode withEdition(
      ObjectNode inherited, List<String> declared, Optional<String> ofBackup) {
    ObjectNode spec = inherited.deepCopy();
    if (declared.contains(spec.path("edition").asText())) {
      spec.remove("edition");
    }
    ofBackup.ifPresent(edition -> spec.put("edition", edition));
    return spec;
  }

  /** An incremental backup is small, so the size is that of the largest backup up to it. */
  private static String volumeSize(StoredSet source, StoredBackup base) {
    long bytes =
        source.backups().stream()
            .filter(one -> !one.time().isAfter(base.time()))
            .mapToLong(StoredBackup::bytes)
            .max()
            .orElse(0);
    return Math.max(MIN_VOLUME_GIB, Math.ceilDiv(VOLUME_PER_BACKUP_BYTE * bytes, 1L << 30)) + "Gi";
  }
}
