package io.upm.plugin.postgresql.archive;

import io.upm.plugin.kit.backup.Place;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.ObjectStore;
import java.util.List;
import java.util.stream.Stream;

/** The base backups of a set. The store is asked what there is; nothing else keeps a list. */
public final class BaseBackups {
  /** Name of the action that makes them, and of their method. */
  public static final String METHOD = "physical-backup";

  private static final String MANIFEST = "/" + BackupManifest.NAME;

  private BaseBackups() {}

  /** One of them. */
  public record Listed(Place place, BackupManifest manifest) {
    public BasePoint point() {
      return BasePoint.of(manifest.position());
    }
  }

  /** Those of a life, the newest first; each is read when it is asked for. */
  public static Stream<Listed> of(Place set, String life, ObjectStore store) {
    return published(set, store.list(set.prefix())).reversed().stream()
        .map(set::below)
        .flatMap(at -> store.manifest(at.prefix()).map(found -> new Listed(at, found)).stream())
        .filter(one -> one.manifest().method().equals(METHOD))
        .filter(one -> life.equals(one.manifest().position().get("life")));
  }

  /** Names of the folders directly below a place that have a manifest, in the order of the keys. */
  static List<String> published(Place below, List<String> keys) {
    return keys.stream()
        .filter(key -> key.endsWith(MANIFEST))
        .map(key -> key.substring(below.prefix().length()))
        .filter(key -> key.indexOf('/') == key.length() - MANIFEST.length())
        .map(key -> key.substring(0, key.indexOf('/')))
        .toList();
  }
}
