package io.upm.operations.bucket;

import io.upm.api.BackupStoreSpec;
import io.upm.spi.Password;
import io.upm.spi.store.EncryptionKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Parses the encryption keys in a store's Secret. */
public final class StoreEncryptionKeys {
  private static final String NAME = BackupStoreSpec.ENCRYPTION_KEY + "(\\.[1-9]\\d?)?";

  private StoreEncryptionKeys() {}

  /** Returns the current key and the previous ones, without those that are malformed. */
  public static List<EncryptionKey> in(Map<String, String> secret) {
    return secret.entrySet().stream()
        .filter(entry -> entry.getKey().matches(NAME))
        .flatMap(entry -> parse(entry.getValue()).stream())
        .toList();
  }

  /** Returns empty for a malformed key. The actions that need it report that. */
  public static Optional<EncryptionKey> parse(String text) {
    try {
      return Optional.of(EncryptionKey.of(Password.of(text)));
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
