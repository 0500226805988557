package io.upm.plugin.kit.backup;

import io.upm.records.manifest.ManifestCheck;
import io.upm.records.manifest.SignedManifests;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.Feed;
import io.upm.spi.store.FileRange;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * An object store that signs each manifest of encrypted data, and verifies each manifest that it
 * reads. All stores that the kit opens are of this kind.
 *
 * <p>A manifest that it returns has a MAC only if that is valid for its folder. The records of
 * standbys pass unchanged, because the set's spec decides which of them count.
 */
public final class AuthenticatedStore implements ObjectStore {
  private static final String ALLOW_UNENCRYPTED_LOGS = "allowUnencryptedLogs";
  private static final Pattern STANDBY_RECORD =
      Pattern.compile("(.*/)?[-a-z0-9.]+_standby/(source(/[a-z]+)?|(claims|standbys|sets)/[^/]+)/");

  private final ObjectStore store;
  private final String bucket;
  private final ActionContext context;
  private final boolean required;

  /** It is present if data that is not encrypted is refused. */
  private final Optional<String> adviceForPlainData;

  private final Set<String> warnedAbout = ConcurrentHashMap.newKeySet();

  private AuthenticatedStore(
      ObjectStore store,
      String bucket,
      ActionContext context,
      boolean required,
      Optional<String> adviceForPlainData) {
    this.adviceForPlainData = adviceForPlainData;
    this.store = store;
    this.bucket = bucket;
    this.context = context;
    this.required = required;
  }

  /** Wraps an agent's store for a bucket, with the keys of a context's Secret. */
  public static ObjectStore of(ObjectStore store, String bucket, ActionContext context) {
    return new AuthenticatedStore(
        store, bucket, context, ManifestAuthentication.isRequired(context), Optional.empty());
  }

  /**
   * Returns a store that reads manifests without a MAC even if the BackupStore requires one. Old
   * backups must still expire, and old gaps must still be reported. {@link FoundBackup} doesn't
   * open the data of such manifests.
   */
  public static ObjectStore forHousekeeping(ObjectStore store) {
    return store instanceof AuthenticatedStore strict
        ? new AuthenticatedStore(
            strict.store, strict.bucket, strict.context, /* required= */ false, Optional.empty())
        : store;
  }

  /** Returns a store from which {@link FoundBackup} opens only encrypted data. */
  public static ObjectStore refusingPlainData(ObjectStore store, String advice) {
    return store instanceof AuthenticatedStore lenient
        ? new AuthenticatedStore(
            lenient.store, lenient.bucket, lenient.context, lenient.required, Optional.of(advice))
        : store;
  }

  ObjectStore forLogsAfter(Place authenticatedBackup) {
    return ManifestAuthentication.isTrue(ALLOW_UNENCRYPTED_LOGS, context)
        ? this
        : refusingPlainData(
            this,
            "Backup %s is encrypted, so this log may be forged. If the set really archived it without encryption, add the key %s with the value true to the object store's Secret, and try again."
                .formatted(authenticatedBackup, ALLOW_UNENCRYPTED_LOGS));
  }

  private ObjectStore storeForUpload(Encoding encoding) {
    return encoding.key().isPresent() ? store.forSignedManifests() : store;
  }

  static boolean isStandbyRecord(String prefix) {
    return STANDBY_RECORD.matcher(prefix).matches();
  }

  @Override
  public void publish(String prefix, BackupManifest manifest) {
    store.publish(
        prefix,
        isStandbyRecord(prefix)
            ? manifest
            : ManifestAuthentication.sign(
                new Place(bucket, prefix), manifest, signingKeys(manifest)));
  }

  /**
   * Whoever can decrypt the data can verify its manifest, also if the key was rotated meanwhile.
   */
  private List<EncryptionKey> signingKeys(BackupManifest manifest) {
    return manifest.keyId().isEmpty()
        ? List.of()
        : Place.decryptionKey(manifest.keyId(), context)
            .or(() -> Place.encryptionKey(context))
            .stream()
            .toList();
  }

  @Override
  public Optional<BackupManifest> manifest(String prefix) {
    return store
        .manifest(prefix)
        .map(found -> isStandbyRecord(prefix) ? found : verified(prefix, found));
  }

  private BackupManifest verified(String prefix, BackupManifest manifest) {
    ManifestCheck check =
        ManifestAuthentication.check(new Place(bucket, prefix), manifest, context);
    Optional<String> refusal = check.refusal(required);
    if (refusal.isPresent()) {
      throw PluginException.user(refusal.get());
    }
    return check.isAuthentic() ? manifest : SignedManifests.without(BackupManifest.MAC, manifest);
  }

  /** Refuses unauthenticated data, or logs it once for each kind, as a recovery has many files. */
  void admitUnauthenticated(Place place, BackupManifest manifest) {
    if (manifest.keyId().isEmpty() && adviceForPlainData.isPresent()) {
      throw PluginException.user(
          "%s is refused, because it is not encrypted. %s"
              .formatted(place, adviceForPlainData.get()));
    }
    String state =
        manifest.keyId().isEmpty() ? "neither encrypted nor authenticated" : "not authenticated";
    if (context.secret(Place.ENCRYPTION_KEY).isPresent()
        && warnedAbout.add(manifest.method() + state)) {
      context.log(
          "Warning: %s is %s, although the Secret has an encryption key. Anyone who can write to the bucket could have put it there. The BackupStore's spec.requireAuthentication refuses such data."
              .formatted(place, state));
    }
  }

  @Override
  public ObjectStore withFastChecksums() {
    return new AuthenticatedStore(
        store.withFastChecksums(), bucket, context, required, adviceForPlainData);
  }

  @Override
  public ObjectStore forUnsignedManifests() {
    return new AuthenticatedStore(
        store.forUnsignedManifests(), bucket, context, required, adviceForPlainData);
  }

  @Override
  public Stored put(String key, Encoding encoding, Feed writer, LongConsumer progress) {
    return storeForUpload(encoding).put(key, encoding, writer, progress);
  }

  @Override
  public void get(StoredObject object, Encoding encoding, Feed reader, LongConsumer progress) {
    store.get(object, encoding, reader, progress);
  }

  @Override
  public StoredObject pack(String key, Encoding encoding, Path directory, LongConsumer progress) {
    return storeForUpload(encoding).pack(key, encoding, directory, progress);
  }

  @Override
  public void unpack(
      StoredObject object, Encoding encoding, Path directory, LongConsumer progress) {
    store.unpack(object, encoding, directory, progress);
  }

  @Override
  public StoredObject putFile(String key, Encoding encoding, Path file, LongConsumer progress) {
    return storeForUpload(encoding).putFile(key, encoding, file, progress);
  }

  @Override
  public StoredObject putRanges(
      String key, Encoding encoding, List<FileRange> ranges, LongConsumer progress) {
    return storeForUpload(encoding).putRanges(key, encoding, ranges, progress);
  }

  @Override
  public void getFile(StoredObject object, Encoding encoding, Path file, LongConsumer progress) {
    store.getFile(object, encoding, file, progress);
  }

  @Override
  public Optional<StoredObject> putTar(
      String key, Encoding encoding, Feed writer, Path member, LongConsumer progress) {
    return storeForUpload(encoding).putTar(key, encoding, writer, member, progress);
  }

  @Override
  public void check(StoredObject object, Encoding encoding, LongConsumer progress) {
    store.check(object, encoding, progress);
  }

  @Override
  public List<String> list(String prefix) {
    return store.list(prefix);
  }

  @Override
  public List<String> unfinished(String prefix) {
    return store.unfinished(prefix);
  }

  @Override
  public void remove(String prefix) {
    store.remove(prefix);
  }
}
