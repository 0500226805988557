package io.upm.plugin.kit.topology;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.upm.spi.topology.CredentialRef;
import io.upm.spi.topology.CredentialRef.SecretKeyRef;
import io.upm.spi.topology.SetView;
import jakarta.validation.constraints.NotBlank;
import java.util.Optional;

/**
 * {@code spec.aesSecret}: a reference to the AES key for passwords in the legacy encrypted format.
 */
public record AesKeyRef(
    @JsonProperty(defaultValue = "aes-secret-key")
        @JsonPropertyDescription("Name of the Secret.")
        @NotBlank
        String name,
    @JsonProperty(defaultValue = "AES_SECRET_KEY")
        @JsonPropertyDescription("Key in the Secret.")
        @NotBlank
        String key) {
  /** Returns a UnitSet's key reference, or empty if its passwords are not encrypted. */
  public static Optional<AesKeyRef> of(SetView set) {
    return set.cipher().map(cipher -> new AesKeyRef(cipher.name(), cipher.key()));
  }

  /**
   * Returns a password reference for {@link io.upm.spi.topology.TopologySpec#credentials}.
   *
   * @param purpose the name by which the manager requests it
   * @param secret the name of the Secret
   * @param user the user name, which is also the key in the Secret
   */
  public static CredentialRef credential(
      String purpose, String secret, String user, Optional<AesKeyRef> aesSecret) {
    return new CredentialRef(
        purpose, secret, user, aesSecret.map(aes -> new SecretKeyRef(aes.name, aes.key)));
  }
}
