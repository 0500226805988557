package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import org.jspecify.annotations.Nullable;

/** The desired state of a Project. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ProjectSpec(
    @JsonPropertyDescription(
            "Certificate authority (CA) of the namespace, which cert-manager creates.")
        @Nullable AuthoritySpec ca) {

  /** A certificate authority. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value = "!self.enabled || has(self.commonName)",
      message = "spec.ca.commonName is missing: set the name of the CA",
      fieldPath = ".commonName")
  @ValidationRule(
      value = "!self.enabled || has(self.secretName)",
      message =
          "spec.ca.secretName is missing: set the Secret that will store the CA's"
              + " certificate and key",
      fieldPath = ".secretName")
  @ValidationRule(
      value = "!has(self.secretName) || self.secretName != 'aes-secret-key'",
      message =
          "spec.ca.secretName must not be aes-secret-key: that Secret holds the Project's key",
      fieldPath = ".secretName")
  public record AuthoritySpec(
      @Default("false") @JsonPropertyDescription("Whether to create a CA.") boolean enabled,
      @Size(min = 1, max = 64) @JsonPropertyDescription("Common name in the CA's certificate.")
          @Nullable String commonName,
      @Pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")
          @Size(min = 1, max = 63)
          @JsonPropertyDescription(
              "Secret in the namespace that stores the CA's certificate and key. Use it"
                  + " as spec.certificateProfile.rootSecret of a UnitSet.")
          @Nullable String secretName,
      @Size(max = 32)
          @JsonPropertyDescription(
              "How long the CA's certificate is valid, such as 365d. Defaults to 87600h.")
          @Nullable String duration,
      @Size(max = 32)
          @JsonPropertyDescription(
              "How long before expiry the certificate is renewed. Defaults to 2160h.")
          @Nullable String renewBefore,
      @JsonPropertyDescription("Private key of the CA.") @Nullable KeySpec privateKey) {}

  /** A private key. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  @ValidationRule(
      value =
          "!has(self.size) || (has(self.algorithm) && self.algorithm == 'ECDSA' ? self.size in"
              + " [256, 384, 521] : has(self.algorithm) && self.algorithm == 'Ed25519' ? false :"
              + " self.size in [2048, 3072, 4096])",
      message =
          "size must be 2048, 3072 or 4096 for RSA, 256, 384 or 521 for ECDSA, and"
              + " omitted for Ed25519",
      fieldPath = ".size")
  public record KeySpec(
      @JsonPropertyDescription("RSA (the default), ECDSA or Ed25519.")
          @Nullable Algorithm algorithm,
      @Min(1)
          @Max(16384)
          @JsonPropertyDescription("Key size in bits. Defaults to 2048 for RSA and 256 for ECDSA.")
          @Nullable Integer size) {}

  /** The supported key algorithms. */
  public enum Algorithm {
    @JsonProperty("RSA")
    RSA("RSA"),
    @JsonProperty("ECDSA")
    ECDSA("ECDSA"),
    @JsonProperty("Ed25519")
    ED25519("Ed25519");

    private final String text;

    Algorithm(String text) {
      this.text = text;
    }

    /** Returns the name that cert-manager uses. */
    public String text() {
      return text;
    }
  }

  /** Returns the CA's spec if it is enabled, or else null. */
  public @Nullable AuthoritySpec enabledCa() {
    return ca != null && ca.enabled() ? ca : null;
  }
}
