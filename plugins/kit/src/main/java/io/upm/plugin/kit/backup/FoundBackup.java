package io.upm.plugin.kit.backup;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A complete backup that can be read with what the action's Secret holds. Objects are called by the
 * names that they were put under. Reading one fails unless it is still what was stored; each {@code
 * progress} is told of the bytes that were read so far.
 *
 * @param place where it is
 * @param manifest what it is
 * @param store the store
 * @param key what it is encrypted with, if it is
 */
public record FoundBackup(
    Place place, BackupManifest manifest, ObjectStore store, Optional<EncryptionKey> key) {
  /**
   * Finds the one that a user names.
   *
   * @throws PluginException of kind USER when there is none, it is of another engine, or the Secret
   *     lacks its key
   */
  public static FoundBackup find(
      SourceParameters wanted, EngineDescriptor engine, ActionContext context) {
    ObjectStore store = wanted.store(context);
    Place place = Place.ofBackup("source", wanted.source(), store);
    BackupManifest manifest =
        store
            .manifest(place.prefix())
            .orElseThrow(() ->
                Place.wrong(
                    "source",
                    wanted.source(),
                    "a complete backup, which has an object " + BackupManifest.NAME));
    if (!manifest.engine().equals(engine.engine())) {
      throw refusal(place, manifest, "a backup of " + engine.engine());
    }
    return of(place, manifest, store, context);
  }

  /**
   * One whose manifest was read already.
   *
   * @throws PluginException of kind USER when the Secret lacks its key
   */
  public static FoundBackup of(
      Place place, BackupManifest manifest, ObjectStore store, ActionContext context) {
    String id = manifest.keyId();
    Optional<EncryptionKey> key =
        id.isEmpty() ? Optional.empty() : Place.decryptionKey(id, context);
    if (!id.isEmpty() && key.isEmpty()) {
      String current = Place.encryptionKey(context).map(EncryptionKey::id).orElse("missing");
      throw PluginException.user(
          "spec.secretRef: the backup %s is encrypted with the key %s (add it as %s); %s of the Secret is %s"
              .formatted(place, id, Place.PREVIOUS_KEYS, Place.ENCRYPTION_KEY, current));
    }
    return new FoundBackup(place, manifest, store, key);
  }

  /**
   * What to throw when it isn't of the kind that an action takes.
   *
   * @param allowed such as "a full backup"
   */
  public PluginException refusal(String allowed) {
    return refusal(place, manifest, allowed);
  }

  private static PluginException refusal(Place place, BackupManifest manifest, String allowed) {
    return Place.wrong(
        "source",
        place.toString(),
        "%s; that is a %s of %s".formatted(allowed, manifest.method(), manifest.engine()));
  }

  /** Of the engine that wrote it. Whether this one can read that is for the plugin to say. */
  public EngineVersion version() {
    return EngineVersion.parse(manifest.version());
  }

  /** Size of all its objects as they are read. */
  public long bytes() {
    return manifest.objects().stream().mapToLong(StoredObject::bytes).sum();
  }

  /** Runs a program with an object as its standard input. */
  public void get(String name, Feed reader, LongConsumer progress) {
    store.get(object(name), encoding(name), reader, progress);
  }

  /**
   * Writes an object to a file, which isn't flushed. The engine's image needs {@code dd}.
   *
   * @param file in a directory that is there
   */
  public void getFile(String name, Path file, LongConsumer progress) {
    List<String> command = List.of("dd", "of=" + file, "bs=1M", "iflag=fullblock", "status=none");
    get(name, Feed.of(new ProcessSpec(command, Map.of(), file.resolveSibling(""))), progress);
  }

  /**
   * Brings back a directory that was packed.
   *
   * @param directory is there, and is empty
   */
  public void unpack(String name, Path directory, LongConsumer progress) {
    store.unpack(object(name), encoding(name), directory, progress);
  }

  /** Reads all its objects, and keeps nothing. */
  public void check(LongConsumer progress) {
    long before = 0;
    for (StoredObject each : manifest.objects()) {
      long sum = before;
      store.check(object(each.key()), encoding(each.key()), bytes -> progress.accept(sum + bytes));
      before += each.bytes();
    }
  }

  private StoredObject object(String name) {
    return manifest.objects().stream()
        .filter(object -> object.key().equals(name))
        .findFirst()
        .orElseThrow(() -> refusal("a backup with an object " + name))
        .at(place.prefix() + name);
  }

  private Encoding encoding(String name) {
    return new Encoding(manifest.compression(), key, name);
  }
}
