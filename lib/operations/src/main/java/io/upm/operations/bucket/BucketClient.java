package io.upm.operations.bucket;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The requests to one bucket, as a vendor's SDK sends them. The methods throw the SDK's exceptions,
 * which {@link BucketReader} turns into messages.
 */
interface BucketClient extends AutoCloseable {
  /** How often a request is sent if it fails with a network error or a server error. */
  int ATTEMPTS = 3;

  /**
   * An error that the object store has answered with.
   *
   * @param code such as {@code NoSuchBucket}; empty if the answer has none
   */
  record StoreError(int status, String code) {
    public StoreError {
      // It becomes part of a message.
      code = code.matches("\\w{1,100}") ? code : "";
    }
  }

  /** Returns the prefixes of the folders directly below a prefix. Each ends with a slash. */
  List<String> listFolders(String prefix);

  /** Lists at most one object, to test the access. */
  void listOneObject(String prefix);

  /** Returns an object or its first bytes, or empty if it doesn't exist. */
  Optional<byte[]> read(String key, OptionalInt firstBytes);

  /** Returns all keys below a prefix, in an order in which they can be deleted. */
  List<String> listForDeletion(String prefix);

  /** Deletes an object, if it exists. */
  void delete(String key);

  /** Discards the parts of the unfinished uploads below a prefix. */
  void abortUploads(String prefix);

  /** Returns the object store's answer, if an exception stands for one. */
  Optional<StoreError> errorIn(Throwable failure);

  @Override
  void close();
}
