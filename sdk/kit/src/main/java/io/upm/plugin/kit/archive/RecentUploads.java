package io.upm.plugin.kit.archive;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.backup.WantedEncoding;
import io.upm.spi.store.ObjectStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Remembers an archiver's last uploads, so that a retry publishes the object that it already has.
 * Each upload has a new name, so a lasting failure would otherwise add a copy every few seconds. An
 * object is reused only if it still exists, and its file and encoding are unchanged. Thread-safe.
 *
 * @param <T> the result of an upload
 */
public final class RecentUploads<T> {
  /** More than a round uploads ahead of what it has published. */
  private static final int CAPACITY = 32;

  private final SequencedMap<List<?>, T> uploads = new LinkedHashMap<>();
  private final Function<T, String> keyOf;

  /** Takes the function that returns an upload's key in the bucket. */
  public RecentUploads(Function<T, String> keyOf) {
    this.keyOf = keyOf;
  }

  /**
   * Returns an earlier upload of a file, or else runs this one.
   *
   * @param position where the file belongs in the archive; compared with {@code equals}
   */
  public T reuseOrUpload(
      ObjectStore store, Path file, WantedEncoding encoding, Object position, Supplier<T> upload) {
    List<?> identity =
        FileWork.get(
            file.getFileName() + " can't be read",
            () ->
                List.of(
                    file,
                    Files.readAttributes(file, "size,lastModifiedTime,fileKey"),
                    encoding.compression(),
                    encoding.keyId(),
                    position));
    T result =
        find(identity)
            .filter(earlier -> !store.list(keyOf.apply(earlier)).isEmpty())
            .orElseGet(upload);
    remember(identity, result);
    return result;
  }

  private synchronized Optional<T> find(List<?> identity) {
    return Optional.ofNullable(uploads.get(identity));
  }

  private synchronized void remember(List<?> identity, T upload) {
    uploads.putLast(identity, upload);
    if (uploads.size() > CAPACITY) {
      uploads.pollFirstEntry();
    }
  }
}
