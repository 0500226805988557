package io.upm.agent.account;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the Secret's content when the engine first responded, for plugins that cannot rotate
 * passwords. It serves only to detect changes. It is never used to log in, because the user may
 * have changed the engine's passwords too.
 */
public final class InitialSecret {
  private final Path file;

  /**
   * @param file a file on the data volume, where the engine stores its accounts too
   */
  public InitialSecret(Path file) {
    this.file = file;
  }

  /**
   * Returns the users whose password in the Secret differs from the recorded one. Records the
   * password of a new user.
   */
  List<String> changedUsers(SortedMap<String, String> mounted) throws IOException {
    var store = new PasswordStore(file);
    store.recover();
    var first = new TreeMap<>(mounted);
    first.putAll(store.known().inForce());
    if (!first.equals(store.known().inForce())) {
      store.write(new KnownPasswords(first, new TreeMap<>(), new TreeMap<>(), 0));
    }
    return mounted.entrySet().stream()
        .filter(now -> !now.getValue().equals(first.get(now.getKey())))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Deletes the record, once a newer plugin can rotate passwords. */
  void delete() throws IOException {
    Files.deleteIfExists(file);
  }
}
