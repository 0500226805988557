package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The desired version of a plugin, and its source. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@ValidationRule(
    value = "self.source.matches('^(oci://[^/]+/.+|https://[^/]+/.+|file:///.+)$')",
    message =
        "spec.source must begin with oci://, https:// or file:///, followed by the"
            + " plugin's location",
    fieldPath = ".source")
@ValidationRule(
    value = "!has(self.pullSecret) || !self.source.startsWith('file://')",
    message = "spec.pullSecret is for oci:// and https:// only: a file needs no credentials",
    fieldPath = ".pullSecret")
public record PluginPackageSpec(
    @Required
        @Size(min = 1, max = 1024)
        @JsonPropertyDescription(
            "Location of the plugin's zip: oci://<registry>/<repository>, with the"
                + " version as the tag unless another tag or a digest follows;"
                + " https://<host>/<path>; or file:///<path>, in the runtime's container."
                + " {version} is replaced with the version. Each version is downloaded once.")
        String source,
    @Required
        @Size(min = 5, max = 80)
        @Pattern("^[0-9]+\\.[0-9]+\\.[0-9]+([-+][0-9A-Za-z.+-]{1,64})?$")
        @JsonPropertyDescription(
            "Version to activate, such as 1.1.0. Setting an older version rolls back.")
        String version,
    @Pattern("^sha256:[0-9a-f]{64}$")
        @JsonPropertyDescription(
            "SHA-256 of the zip, as sha256:<64 hexadecimal digits>. Other content is"
                + " rejected. Defaults to the digest of the first download.")
        @Nullable String digest,
    @JsonPropertyDescription(
            "Whether the zip must be signed with a key that the runtime trusts:"
                + " Required, IfPresent (only an existing signature is checked) or None. The"
                + " runtime's own policy applies by default, and whenever it is stricter.")
        @Nullable SignaturePolicy signaturePolicy,
    @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Secret of type kubernetes.io/dockerconfigjson in the runtime's namespace,"
                + " with the credentials for the source. Only for oci:// and https://.")
        @Nullable String pullSecret,
    @JsonPropertyDescription(
            "Images to use instead of the plugin's defaults, by engine version, such as"
                + " 8.4.2, or by release series, such as 8.4. {version} in an image is"
                + " replaced with the version. They apply to Pods that are created or changed"
                + " later, and don't trigger a restart.")
        Map<String, String> images,
    @JsonPropertyDescription("If true, nothing is downloaded and the active version stays active.")
        @Nullable Boolean suspend,
    @JsonPropertyDescription("How a new version is rolled out, and what happens if it fails.")
        @Nullable RolloutSpec rollout) {

  /** Creates a spec with the default rollout. */
  public PluginPackageSpec(
      String source,
      String version,
      @Nullable String digest,
      @Nullable SignaturePolicy signaturePolicy,
      @Nullable String pullSecret,
      Map<String, String> images,
      @Nullable Boolean suspend) {
    this(source, version, digest, signaturePolicy, pullSecret, images, suspend, null);
  }

  /** The signature policies, from lax to strict. */
  public enum SignaturePolicy {
    @JsonProperty("None")
    NONE,
    @JsonProperty("IfPresent")
    IF_PRESENT,
    @JsonProperty("Required")
    REQUIRED;

    /** Returns the stricter of two policies. */
    public SignaturePolicy stricterOf(@Nullable SignaturePolicy other) {
      return other != null && other.compareTo(this) > 0 ? other : this;
    }
  }

  public PluginPackageSpec {
    images = Lists.copy(images);
  }

  /** Whether a failing version is rolled back automatically. */
  public boolean rollsBack() {
    return rollout == null || rollout.rollsBack();
  }

  /** Whether downloads and version changes are suspended. */
  public boolean suspended() {
    return Boolean.TRUE.equals(suspend);
  }
}
