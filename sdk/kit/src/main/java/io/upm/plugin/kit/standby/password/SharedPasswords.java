package io.upm.plugin.kit.standby.password;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.PropertyFiles;
import io.upm.plugin.kit.backup.FoundBackup;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.plugin.kit.folder.FolderRecords;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.store.BackupManifest;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.EncryptionKey;
import io.upm.spi.store.StoredObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Passes passwords from a source to its standbys, whose data has them too: the current ones of
 * UPM's accounts, and the {@link PasswordHistory}. They are encrypted with the key in the store's
 * Secret, and aren't shared without one.
 */
public final class SharedPasswords {
  public static final String OBJECT = "passwords";

  /** Keeps the checksum in the manifest from confirming a guess. No user has this name. */
  private static final String SALT = "/salt";

  /** No user has this name. */
  private static final String HISTORY = "upm:history";

  private PasswordHistory history = PasswordHistory.EMPTY;
  private Map<String, String> passwords = Map.of();
  private List<StoredObject> objects = List.of();
  private String keyId = "";
  private Optional<String> readFailure = Optional.empty();

  /**
   * Returns the manifest of a report with the unit's passwords, which it uploads if they have
   * changed.
   */
  public BackupManifest attachTo(PasswordHolder unit, Instant time, Map<String, String> values) {
    Optional<EncryptionKey> key = Place.encryptionKey(unit.context());
    Map<String, String> current = inUse(unit);
    PasswordHistory known = addToHistory(unit);
    if (key.isEmpty()) {
      objects = List.of();
    } else if (!current.equals(passwords)
        || !known.equals(history)
        || !key.get().id().equals(keyId)) {
      FolderRecords records = unit.ownRecords();
      var salted = new HashMap<>(current);
      salted.put(SALT, UUID.randomUUID().toString());
      salted.put(HISTORY, known.text());
      objects =
          withPrivateFile(
              unit,
              file -> {
                PropertyFiles.write(file, salted);
                return List.of(
                    records
                        .bounded(() ->
                            records
                                .store()
                                .putFile(
                                    records.reportFolder().prefix() + OBJECT,
                                    new Encoding(Encoding.Compression.NONE, key, OBJECT),
                                    file,
                                    _ -> {}))
                        .at(OBJECT));
              });
    }
    passwords = current;
    history = known;
    keyId = key.map(EncryptionKey::id).orElse("");
    return unit.manifest(time, values, keyId, objects);
  }

  /** Records a source's passwords, because a later standby may be seeded from today's backup. */
  public static void remember(PasswordHolder unit) {
    addToHistory(unit);
  }

  private static PasswordHistory addToHistory(PasswordHolder unit) {
    return PasswordHistoryFile.add(unit, PasswordHistory.of(inUse(unit), unit.now()));
  }

  /** Makes the next report upload them again. */
  public void forgetUpload() {
    keyId = "";
  }

  /** Whether a source's passwords have changed since its last report. */
  public boolean areOutdated(PasswordHolder unit) {
    return !inUse(unit).equals(passwords)
        || !addToHistory(unit).firstSeen().keySet().equals(history.firstSeen().keySet());
  }

  /** The logs are readable without the passwords, which a lifecycle rule may have expired. */
  public void read(PasswordHolder unit, Place source, BackupManifest report) {
    try {
      download(unit, unit.records(source), report);
      readFailure = Optional.empty();
    } catch (PluginException e) {
      readFailure =
          Optional.of(
              "The source's passwords can't be read until it publishes them again: "
                  + ArchivingUnit.messageOf(e));
    }
  }

  Optional<String> readFailure() {
    return readFailure;
  }

  /** Downloads a report's passwords if they have changed, and this unit has their key. */
  private void download(PasswordHolder unit, FolderRecords source, BackupManifest manifest) {
    if (manifest.objects().isEmpty()
        || Place.decryptionKey(manifest.keyId(), unit.context()).isEmpty()) {
      passwords = Map.of();
      objects = List.of();
    } else if (!manifest.objects().equals(objects)) {
      passwords =
          withPrivateFile(
              unit,
              file ->
                  source.bounded(() -> {
                    new FoundBackup(
                            source.reportFolder(),
                            manifest,
                            source.store(),
                            Place.decryptionKey(manifest.keyId(), unit.context()))
                        .getFile(OBJECT, file, _ -> {});
                    return PropertyFiles.read(file);
                  }));
      objects = manifest.objects();
      history =
          PasswordHistoryFile.add(unit, PasswordHistory.parse(passwords.getOrDefault(HISTORY, "")));
    }
  }

  /** Returns all passwords that a standby's unit knows, also while the bucket is unreachable. */
  PasswordHistory history(PasswordHolder unit) {
    if (history.firstSeen().isEmpty()) {
      history = PasswordHistoryFile.read(unit);
    }
    return history;
  }

  /** Returns the source's current passwords, then this unit's, and then earlier ones. */
  public List<Accounts> candidates(PasswordHolder unit) {
    Map<String, String> shared = passwords;
    Accounts own = unit.agent().accounts();
    var candidates = new ArrayList<Accounts>();
    candidates.add(user ->
        Optional.ofNullable(shared.get(user)).map(Password::of).or(() -> own.password(user)));
    candidates.addAll(List.of(own, own::desired));
    for (PasswordHistory.Item item : history(unit).newestFirst()) {
      candidates.add(user -> Optional.of(item.password()).filter(_ -> item.user().equals(user)));
    }
    return candidates;
  }

  /** Returns the current passwords of the source's accounts, by user. */
  Map<String, String> current() {
    var current = new HashMap<>(passwords);
    current.keySet().removeAll(List.of(SALT, HISTORY));
    return current;
  }

  /** Returns those passwords for whose users the accounts have another one. */
  static Map<String, String> differing(Map<String, String> passwords, Accounts accounts) {
    var differing = new HashMap<>(passwords);
    differing
        .entrySet()
        .removeIf(entry ->
            accounts
                .password(entry.getKey())
                .filter(own -> !own.reveal().equals(entry.getValue()))
                .isEmpty());
    return differing;
  }

  static Map<String, String> inUse(PasswordHolder unit) {
    var current = new HashMap<String, String>();
    unit.sharedAccounts().stream()
        .map(unit.instance()::user)
        .filter(user -> !user.isEmpty())
        .forEach(user ->
            unit.agent()
                .accounts()
                .password(user)
                .ifPresent(password -> current.put(user, password.reveal())));
    return current;
  }

  private static <T> T withPrivateFile(PasswordHolder unit, Function<Path, T> use) {
    return FileWork.get(
        "the passwords can't be transferred",
        () -> {
          Path folder = unit.instance().layout().run().resolve("passwords-" + UUID.randomUUID());
          OwnerOnly.directory(folder);
          try {
            return use.apply(folder.resolve(OBJECT));
          } finally {
            Directories.delete(folder);
          }
        });
  }
}
