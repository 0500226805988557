package io.upm.spi.store;

import java.util.Objects;

/**
 * An object in a store, with the sizes and digests that verify it. The digests are SHA-256, unless
 * it was uploaded {@link ObjectStore#withFastChecksums}.
 *
 * @param key its key in the bucket
 * @param storedBytes its size as it is stored
 * @param storedSha256 the hexadecimal digest of the stored bytes
 * @param bytes the size of the original data
 * @param sha256 the hexadecimal digest of the original data
 */
public record StoredObject(
    String key, long storedBytes, String storedSha256, long bytes, String sha256) {
  public StoredObject {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(storedSha256, "storedSha256");
    Objects.requireNonNull(sha256, "sha256");
  }

  /** Returns the same object under another key, as after a copy. */
  public StoredObject at(String other) {
    return new StoredObject(other, storedBytes, storedSha256, bytes, sha256);
  }
}
