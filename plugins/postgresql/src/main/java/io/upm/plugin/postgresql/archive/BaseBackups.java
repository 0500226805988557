package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.backup.RefusedManifests;
import io.upm.records.catalog.CatalogKeys;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The base backups of a set. They are listed from the object store; there is no separate catalog.
 */
public final class BaseBackups {
  /** The name of the action that takes them, which is also the method in their manifests. */
  public static final String METHOD = "physical-backup";

  private static final String MANIFEST = "/" + BackupManifest.NAME;

  private BaseBackups() {}

  /** One base backup. */
  public record Entry(Place place, BackupManifest manifest) {
    public BasePoint point() {
      return BasePoint.of(manifest.position());
    }

    private boolean isOf(String generation) {
      return generation.equals(manifest.position().get(CatalogKeys.GENERATION));
    }
  }

  /** Returns the backups of an archive generation, newest first. Manifests are read lazily. */
  public static Stream<Entry> of(Place set, String generation, ObjectStore store) {
    return read(folders(set, store).reversed(), store::manifest)
        .filter(entry -> entry.isOf(generation));
  }

  /** Skips damaged manifests. Nothing may be deleted because of this result. */
  public static Stream<Entry> readable(Place set, String generation, ObjectStore store) {
    return readable(folders(set, store).reversed(), store).filter(entry -> entry.isOf(generation));
  }

  private static Stream<Entry> readable(List<Place> folders, ObjectStore store) {
    return read(
        folders,
        prefix ->
            new RefusedManifests().skipping(() -> store.manifest(prefix)).flatMap(found -> found));
  }

  /** Returns the readable backups of all generations. */
  static Stream<Entry> readableOldestFirst(Place set, ObjectStore store) {
    return readable(folders(set, store), store);
  }

  private static List<Place> folders(Place set, ObjectStore store) {
    return foldersWithManifest(set, store.list(set.prefix())).stream().map(set::below).toList();
  }

  private static Stream<Entry> read(
      List<Place> folders, Function<String, Optional<BackupManifest>> manifests) {
    return folders.stream()
        .flatMap(location ->
            manifests.apply(location.prefix()).map(found -> new Entry(location, found)).stream())
        .filter(entry -> entry.manifest().method().equals(METHOD));
  }

  /**
   * Returns the names of the folders directly below a location that have a manifest, in key order.
   */
  static List<String> foldersWithManifest(Place parent, List<String> keys) {
    return keys.stream()
        .filter(key -> key.endsWith(MANIFEST))
        .map(key -> key.substring(parent.prefix().length()))
        .filter(key -> key.indexOf('/') == key.length() - MANIFEST.length())
        .map(key -> key.substring(0, key.indexOf('/')))
        .toList();
  }
}
