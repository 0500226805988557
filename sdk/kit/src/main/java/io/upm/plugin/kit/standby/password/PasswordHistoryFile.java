package io.upm.plugin.kit.standby.password;

import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.backup.Place;
import io.upm.plugin.kit.folder.ArchivingUnit;
import io.upm.spi.PluginException;
import io.upm.spi.store.EncryptionKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a unit's {@link PasswordHistory} on its volume, because a disaster may take the bucket too.
 * The file has a nonce, and the text in AES-256-GCM under a key that is derived from the store's.
 * Without such a key, nothing is kept. A failure is only logged, because it must block neither
 * fencing nor a promotion.
 */
final class PasswordHistoryFile {
  private static final String NAME = "standby-passwords";
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final Logger LOG = LoggerFactory.getLogger(PasswordHistoryFile.class);

  /** Each declared user's password is added once a minute, and is nearly always known. */
  private static @Nullable Decrypted last;

  private record Decrypted(ByteBuffer content, EncryptionKey key, PasswordHistory history) {}

  private PasswordHistoryFile() {}

  static PasswordHistory read(ArchivingUnit unit) {
    return add(unit, PasswordHistory.EMPTY);
  }

  /**
   * Adds passwords, and returns all. It also encrypts the file again if the store has a new key.
   */
  static synchronized PasswordHistory add(ArchivingUnit unit, PasswordHistory added) {
    Path file = unit.instance().layout().data().resolve(NAME);
    if (added.firstSeen().isEmpty() && !Files.exists(file)) {
      return added;
    }
    PasswordHistory all = added;
    try {
      List<EncryptionKey> keys = Place.allKeys(unit.context());
      byte[] content = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
      for (EncryptionKey key : keys) {
        Optional<PasswordHistory> stored = decryptIfChanged(content, key);
        if (stored.isPresent()) {
          all = stored.get().plus(added);
          if (all.equals(stored.get()) && key.equals(keys.getFirst())) {
            return all;
          }
        }
      }
      if (!keys.isEmpty() && !all.firstSeen().isEmpty()) {
        OwnerOnly.write(file, encrypt(all, keys.getFirst()));
      }
    } catch (IOException | GeneralSecurityException | PluginException e) {
      LOG.warn("The passwords for standbys can't be kept in {}: {}", file, e.getMessage());
    }
    return all;
  }

  private static Optional<PasswordHistory> decryptIfChanged(byte[] content, EncryptionKey key)
      throws GeneralSecurityException {
    if (last != null && last.key().equals(key) && last.content().equals(ByteBuffer.wrap(content))) {
      return Optional.of(last.history());
    }
    Optional<PasswordHistory> history = decrypt(content, key);
    history.ifPresent(found -> last = new Decrypted(ByteBuffer.wrap(content), key, found));
    return history;
  }

  private static byte[] encrypt(PasswordHistory history, EncryptionKey key)
      throws GeneralSecurityException {
    var nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    byte[] text =
        cipher(Cipher.ENCRYPT_MODE, key, nonce)
            .doFinal(history.text().getBytes(StandardCharsets.UTF_8));
    return ByteBuffer.allocate(NONCE_BYTES + text.length).put(nonce).put(text).array();
  }

  private static Optional<PasswordHistory> decrypt(byte[] content, EncryptionKey key)
      throws GeneralSecurityException {
    if (content.length < NONCE_BYTES + TAG_BYTES) {
      return Optional.empty();
    }
    try {
      byte[] text =
          cipher(Cipher.DECRYPT_MODE, key, Arrays.copyOf(content, NONCE_BYTES))
              .doFinal(content, NONCE_BYTES, content.length - NONCE_BYTES);
      return Optional.of(PasswordHistory.parse(new String(text, StandardCharsets.UTF_8)));
    } catch (AEADBadTagException otherKey) {
      return Optional.empty();
    }
  }

  private static Cipher cipher(int mode, EncryptionKey key, byte[] nonce)
      throws GeneralSecurityException {
    Mac derivation = Mac.getInstance("HmacSHA256");
    derivation.init(new SecretKeySpec(key.bytes(), derivation.getAlgorithm()));
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(derivation.doFinal(NAME.getBytes(StandardCharsets.UTF_8)), "AES"),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce));
    return cipher;
  }
}
