package io.upm.plugin.kit.backup;

import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.StoreParameters;
import io.upm.spi.store.Encoding;
import io.upm.spi.store.Encoding.Compression;
import io.upm.spi.store.EncryptionKey;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The compression and encryption that the user requested for a backup.
 *
 * @param compression the compression algorithm
 * @param key the encryption key, if encryption is requested
 */
public record WantedEncoding(Compression compression, Optional<EncryptionKey> key) {
  public static final String DESCRIPTION = StoreParameters.ENCRYPTION;

  /** The pattern of the parameter. Like {@link #ENCRYPTION}, it allows an empty value. */
  public static final String COMPRESSION = "\\s*(zstd|gzip|none)?\\s*";

  public static final String COMPRESSION_WORDS = "zstd, gzip or none";
  public static final String ENCRYPTION = "\\s*(none|(?i:AES256))?\\s*";
  public static final String ENCRYPTION_WORDS = "AES256 or none";

  private static final String AES = "AES256";

  /**
   * Parses the parameters.
   *
   * @throws PluginException of kind USER if a value is invalid or the Secret lacks the key
   */
  public static WantedEncoding of(
      @Nullable String compression, @Nullable String encryption, ActionContext context) {
    return new WantedEncoding(compression(compression), key(encryption, context));
  }

  /** Returns the encoding of one object. */
  public Encoding of(String object) {
    return new Encoding(compression, key, object);
  }

  public String keyId() {
    return key.map(EncryptionKey::id).orElse("");
  }

  public static String said(@Nullable String given, String otherwise) {
    return given == null || given.isBlank() ? otherwise : given.strip();
  }

  private static Compression compression(@Nullable String given) {
    return switch (said(given, "zstd")) {
      case "zstd" -> Compression.ZSTD;
      case "gzip" -> Compression.GZIP;
      case "none" -> Compression.NONE;
      default -> throw Place.wrong("compression", given, COMPRESSION_WORDS);
    };
  }

  private static Optional<EncryptionKey> key(@Nullable String given, ActionContext context) {
    if (said(given, "none").equals("none")) {
      return Optional.empty();
    }
    if (!said(given, "").equalsIgnoreCase(AES)) {
      throw Place.wrong("encryption", given, ENCRYPTION_WORDS);
    }
    return Optional.of(
        Place.encryptionKey(context)
            .orElseThrow(() ->
                PluginException.user(
                    ("spec.secretRef: encryption %s needs key %s in the Secret. Generate it"
                                + " with: openssl rand")
                            .formatted(AES, Place.ENCRYPTION_KEY)
                        + " -base64 32")));
  }
}
