package io.upm.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The Secret with the passwords: one key for each database user. */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SecretSpec(
    @Required
        @Size(min = 1, max = 253)
        @JsonPropertyDescription(
            "Name of a Secret in the same namespace. Each key is a user name, and its"
                + " value is the password.")
        String name,
    @Pattern("^/.*")
        @Size(min = 2, max = 255)
        @JsonPropertyDescription(
            "Absolute path in the engine's container where it is mounted. Defaults to /SECRET_MOUNT.")
        String mountPath,
    @JsonPropertyDescription(
            "Encryption key for encrypted passwords. Omit it if the values are plain"
                + " passwords, or raw bytes that are encrypted with the key of the"
                + " namespace's Project.")
        @Nullable CipherSpec cipher) {

  public SecretSpec {
    mountPath =
        Objects.requireNonNullElse(mountPath, VolumeNames.defaultMountPath(VolumeNames.SECRET));
  }

  /** A reference to the AES key for encrypted passwords. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record CipherSpec(
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription("Name of a Secret in the same namespace.")
          String name,
      @Required
          @Size(min = 1, max = 253)
          @JsonPropertyDescription(
              "Key in the Secret that holds the 32 characters of the AES-256 key.")
          String key) {
    /** The key that a Project creates in its namespace. */
    public static final CipherSpec OF_PROJECT = new CipherSpec("aes-secret-key", "AES_SECRET_KEY");
  }
}
