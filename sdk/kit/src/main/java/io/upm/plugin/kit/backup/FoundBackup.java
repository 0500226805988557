package io.upm.plugin.kit.backup;

import io.upm.records.manifest.ManifestCheck;
import io.upm.records.manifest.ManifestCheck.Outcome;
import io.upm.records.manifest.SignedManifests;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.action.BackupDescriptor;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.Feed;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * A stored, complete backup that the action's Secret can read. Objects are addressed by the names
 * that they were stored under. Reading an object fails if it has changed since then. Each {@code
 * progress} callback receives the number of bytes read so far.
 *
 * @param place the location of the backup
 * @param manifest its manifest
 * @param store the object store
 * @param key the encryption key, if it is encrypted
 */
public record FoundBackup(
    Place place, BackupManifest manifest, ObjectStore store, Optional<EncryptionKey> key) {
  /**
   * Finds the backup that the parameters name.
   *
   * @throws PluginException of kind USER if it doesn't exist, belongs to another engine, or the
   *     Secret lacks its key
   */
  public static FoundBackup find(
      SourceParameters parameters, EngineDescriptor engine, ActionContext context) {
    ObjectStore store = parameters.store(context);
    Place place = Place.ofBackup("source", parameters.source(), store);
    BackupManifest manifest =
        store
            .manifest(place.prefix())
            .orElseThrow(() ->
                Place.wrong(
                    "source",
                    parameters.source(),
                    "a complete backup, which has an object " + BackupManifest.NAME));
    if (!manifest.engine().equals(engine.engine())
        || AuthenticatedStore.isStandbyRecord(place.prefix())) {
      throw refusal(place, manifest, "a backup of " + engine.engine());
    }
    FoundBackup found = of(place, manifest, store, context);
    return ManifestAuthentication.isTrue(BackupDescriptor.AUTHENTICATED_SOURCE, context)
        ? found.requireAuthenticated()
        : found;
  }

  /**
   * Opens a backup whose manifest was already read, from an {@link AuthenticatedStore}.
   *
   * @throws PluginException of kind USER if the Secret lacks its key, or the BackupStore refuses it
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
    // Actions report the position in their results, where the set's definition doesn't belong.
    var found =
        new FoundBackup(
            place, SignedManifests.without(BackupDescriptor.DEFINITION, manifest), store, key);
    if (found.lacksMac() && ManifestAuthentication.isRequired(context)) {
      throw refusal(place, Outcome.UNSIGNED);
    }
    if (found.lacksMac() && store instanceof AuthenticatedStore authenticated) {
      authenticated.admitUnauthenticated(place, manifest);
    }
    return found;
  }

  /** Returns the manifest, without the MAC in its position. */
  @Override
  public BackupManifest manifest() {
    return SignedManifests.without(BackupManifest.MAC, manifest);
  }

  /** Whether a holder of the encryption key wrote this backup for its location. */
  public boolean isAuthenticated() {
    return store instanceof AuthenticatedStore
        && SignedManifests.hasMac(manifest)
        && !AuthenticatedStore.isStandbyRecord(place.prefix());
  }

  private boolean lacksMac() {
    return !SignedManifests.hasMac(manifest) && !AuthenticatedStore.isStandbyRecord(place.prefix());
  }

  /**
   * Refuses a backup without a MAC, for a caller who knows that it had one.
   *
   * @throws PluginException of kind USER if it isn't {@linkplain #isAuthenticated authenticated}
   */
  public FoundBackup requireAuthenticated() {
    if (!isAuthenticated()) {
      throw refusal(place, Outcome.CHANGED);
    }
    return this;
  }

  /**
   * Returns the store for the logs that continue this backup. Any writer of the bucket can add
   * plain logs, so they continue an authenticated backup only if the Secret allows that.
   */
  public ObjectStore storeForLogs() {
    return isAuthenticated() && store instanceof AuthenticatedStore verifying
        ? verifying.forLogsAfter(place)
        : store;
  }

  /** The encrypted objects show whether a manifest without a MAC ever had one. */
  private ObjectStore storeForReading() {
    return lacksMac() && key.isPresent() ? store.forUnsignedManifests() : store;
  }

  private static PluginException refusal(Place place, Outcome outcome) {
    return PluginException.user(
        ManifestCheck.of(place.toString(), outcome).refusal(/* required= */ true).orElseThrow());
  }

  /**
   * Returns the exception for a backup of a kind that the action doesn't accept.
   *
   * @param allowed what the action accepts, such as "a full backup"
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

  /**
   * Returns the engine version that wrote the backup. The plugin decides whether it is compatible.
   */
  public EngineVersion version() {
    return EngineVersion.parse(manifest.version());
  }

  /** Returns the total uncompressed size of the objects. */
  public long bytes() {
    return manifest.objects().stream().mapToLong(StoredObject::bytes).sum();
  }

  /** Runs a program with an object as its standard input. */
  public void get(String name, Feed reader, LongConsumer progress) {
    storeForReading().get(object(name), encoding(name), reader, progress);
  }

  /**
   * Writes an object to a file without flushing it.
   *
   * @param file a file in an existing directory
   */
  public void getFile(String name, Path file, LongConsumer progress) {
    storeForReading().getFile(object(name), encoding(name), file, progress);
  }

  /**
   * Extracts a packed directory.
   *
   * @param directory an existing, empty directory
   */
  public void unpack(String name, Path directory, LongConsumer progress) {
    storeForReading().unpack(object(name), encoding(name), directory, progress);
  }

  /** Reads and verifies all objects without keeping them. */
  public void check(LongConsumer progress) {
    long before = 0;
    for (StoredObject each : manifest.objects()) {
      long sum = before;
      storeForReading()
          .check(object(each.key()), encoding(each.key()), bytes -> progress.accept(sum + bytes));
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
