package io.upm.spi.topology;

import java.util.Objects;
import java.util.Optional;

/**
 * A reference to a password in a Secret. By the convention of these resources, the key is the user
 * name.
 *
 * @param purpose the name by which the manager looks it up, such as {@code admin}
 * @param secret the name of a Secret in the object's namespace
 * @param key the key in it, which is also the user name
 * @param cipher the Secret and key with the AES key, for values in the legacy encrypted format;
 *     empty for plain values
 */
public record CredentialRef(
    String purpose, String secret, String key, Optional<SecretKeyRef> cipher) {
  /** A key of a Secret. */
  public record SecretKeyRef(String name, String key) {}

  public CredentialRef {
    Objects.requireNonNull(purpose, "purpose");
    Objects.requireNonNull(secret, "secret");
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(cipher, "cipher");
  }
}
