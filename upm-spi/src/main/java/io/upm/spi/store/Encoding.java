package io.upm.spi.store;

import java.util.Objects;
import java.util.Optional;

/**
 * How data is encoded for an object store: it is compressed, then encrypted.
 *
 * @param compression the compression algorithm
 * @param key the encryption key; empty for no encryption
 * @param context the associated data of the encryption, which names the object so that it can't be
 *     substituted for another
 */
public record Encoding(Compression compression, Optional<EncryptionKey> key, String context) {
  /** The compression algorithms. */
  public enum Compression {
    ZSTD,
    GZIP,
    NONE
  }

  public Encoding {
    Objects.requireNonNull(compression, "compression");
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(context, "context");
  }
}
