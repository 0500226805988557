package io.upm.hub.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.hub.api.ApiProblem;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jdbi.v3.core.Handle;

/**
 * Encrypts the secrets that the hub must store, with AES-256-GCM. It does no I/O, so it may be used
 * within a transaction.
 *
 * <p>A sealed value names its key. Restored values keep theirs, which the store has in encrypted
 * form, so a restore never changes the installation's own key.
 */
public final class HubSecrets {
  private static final Pattern SEALED = Pattern.compile("sealed:([0-9a-f]{8}):([\\w-]{38,})");
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  private final StoreEncryptionKey current;
  private final Map<String, StoreEncryptionKey> keys = new ConcurrentHashMap<>();

  HubSecrets(StoreEncryptionKey current) {
    this.current = current;
    keys.put(current.id(), current);
  }

  /**
   * Returns ASCII text that differs with each call. It has at most 56 characters, plus 4 for each 3
   * bytes of the secret.
   */
  public String seal(String secret) {
    byte[] nonce = StoreKeys.randomBytes(NONCE_BYTES);
    try {
      byte[] encrypted =
          cipher(Cipher.ENCRYPT_MODE, current, nonce).doFinal(secret.getBytes(UTF_8));
      byte[] both =
          ByteBuffer.allocate(NONCE_BYTES + encrypted.length).put(nonce).put(encrypted).array();
      return "sealed:%s:%s"
          .formatted(current.id(), Base64.getUrlEncoder().withoutPadding().encodeToString(both));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Returns the secret that was sealed.
   *
   * @throws ApiProblem with the reason {@code CONFLICT} if its key is lost or the value is damaged
   */
  public String open(String sealed) {
    return tryOpen(sealed)
        .orElseThrow(() ->
            ApiProblem.conflict(
                "A stored secret can't be decrypted, because the hub's encryption key has changed"
                    + " or the value is damaged. Enter the secret again, or put the previous key"
                    + " back and restart the hub."));
  }

  private Optional<String> tryOpen(String sealed) {
    Matcher parts = SEALED.matcher(sealed);
    StoreEncryptionKey key = parts.matches() ? keys.get(parts.group(1)) : null;
    if (key == null) {
      return Optional.empty();
    }
    try {
      byte[] both = Base64.getUrlDecoder().decode(parts.group(2));
      byte[] secret =
          cipher(Cipher.DECRYPT_MODE, key, both)
              .doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES);
      return Optional.of(new String(secret, UTF_8));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Cipher cipher(int mode, StoreEncryptionKey key, byte[] startsWithNonce)
      throws GeneralSecurityException {
    var cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(key.bytes(), "AES"),
        new GCMParameterSpec(TAG_BITS, startsWithNonce, 0, NONCE_BYTES));
    return cipher;
  }

  List<StoreEncryptionKey> keys() {
    return List.copyOf(keys.values());
  }

  void loadRestoredKeys(Handle handle) {
    handle.select("SELECT sealed_key FROM store_keys").mapTo(String.class).list().stream()
        .flatMap(sealed -> tryOpen(sealed).stream())
        .map(StoreEncryptionKey::new)
        .forEach(key -> keys.put(key.id(), key));
  }

  void storeRestoredKeys(Handle handle, List<StoreEncryptionKey> restored) {
    for (StoreEncryptionKey key : restored) {
      handle.execute("DELETE FROM store_keys WHERE key_id = ?", key.id());
      if (!key.equals(current)) {
        handle.execute(
            "INSERT INTO store_keys (key_id, sealed_key) VALUES (?, ?)",
            key.id(),
            seal(key.text()));
      }
    }
  }
}
