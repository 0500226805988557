package io.upm.runtime.connection;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.host.credential.SecretValues;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * Who connects, and to which database.
 *
 * @param user empty if the engine has no users
 * @param password empty if there is none, or if it is stored encrypted
 * @param database empty for the engine's default
 */
public record Login(String user, Optional<String> password, String database) {
  /**
   * Returns a Secret's value as the engine gets it, without the newline that editors add; empty if
   * it is missing or not text.
   */
  public static Optional<String> password(Secret secret, String key) {
    return Optional.ofNullable(secret.getData())
        .map(data -> data.get(key))
        .map(Base64.getDecoder()::decode)
        .filter(bytes -> bytes.length > 0 && !SecretValues.isEncrypted(bytes))
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8).replaceFirst("\\r?\\n\\z", ""));
  }

  @Override
  public String toString() {
    return "Login[" + user + "]";
  }
}
