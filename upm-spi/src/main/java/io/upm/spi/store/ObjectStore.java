package io.upm.spi.store;

import io.upm.spi.PluginException;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Streams data between an object store and programs or directories in the engine's container. The
 * data is buffered neither in the agent's memory nor in a file, and a failed upload leaves no
 * object. Several threads may use a store at once.
 *
 * <p>All methods throw a {@link io.upm.spi.PluginException}. It is of kind USER if the store
 * refuses the request, an object is missing or corrupt, the key is wrong, or the program fails. It
 * is of kind TRANSIENT if the store is unreachable, or the thread is interrupted.
 */
public interface ObjectStore {
  /**
   * Runs a program until it exits, and uploads its standard output.
   *
   * @param key the key of the new object; an existing object is replaced
   * @param progress receives the number of bytes that the program has written so far
   */
  Stored put(String key, Encoding encoding, Feed writer, LongConsumer progress);

  /**
   * Runs a program until it exits, with the object as its standard input. The program sees the end
   * of its input only if the object is intact. Otherwise it is killed before that.
   *
   * @param progress receives the number of bytes that were passed to the program so far
   */
  void get(StoredObject object, Encoding encoding, Feed reader, LongConsumer progress);

  /**
   * Uploads a directory as one tar stream of directories and files, in the order of their names,
   * with their modes and without their owners. It fails if the directory contains anything else,
   * such as a link, or if files change during the upload.
   *
   * @param key the key of the new object; an existing object is replaced
   * @param progress receives the number of bytes that were read so far
   */
  StoredObject pack(String key, Encoding encoding, Path directory, LongConsumer progress);

  /**
   * Extracts such a stream into a directory. The files are not verified until it returns, and are
   * not necessarily flushed to disk afterwards. If it fails, the extracted files are left in place.
   *
   * @param directory an existing, empty directory
   * @param progress receives the number of bytes that were extracted so far
   */
  void unpack(StoredObject object, Encoding encoding, Path directory, LongConsumer progress);

  /** Uploads a file, which must not change meanwhile. */
  default StoredObject putFile(String key, Encoding encoding, Path file, LongConsumer progress) {
    var cat = new ProcessSpec(List.of("cat", file.toString()), Map.of(), file.resolveSibling(""));
    return put(key, encoding, Feed.of(cat), progress).object();
  }

  /**
   * Uploads parts of files as one object. The parts must not change meanwhile, but the files may
   * grow. The agent's store reads them in place. By default they are copied beside the first file.
   *
   * @param ranges at least one
   */
  default StoredObject putRanges(
      String key, Encoding encoding, List<FileRange> ranges, LongConsumer progress) {
    try {
      Path copy = Files.createTempFile(ranges.getFirst().file().resolveSibling(""), "upload", "");
      try (FileChannel target = FileChannel.open(copy, StandardOpenOption.WRITE)) {
        for (FileRange range : ranges) {
          range.copyTo(target);
        }
        return putFile(key, encoding, copy, progress);
      } finally {
        Files.deleteIfExists(copy);
      }
    } catch (IOException e) {
      throw PluginException.retryable("The data for %s can't be read: %s".formatted(key, e), e);
    }
  }

  /** Writes an object to a file without flushing it. If that fails, the file may be incomplete. */
  default void getFile(StoredObject object, Encoding encoding, Path file, LongConsumer progress) {
    List<String> dd = List.of("dd", "of=" + file, "bs=1M", "iflag=fullblock", "status=none");
    get(
        object,
        encoding,
        Feed.of(new ProcessSpec(dd, Map.of(), file.resolveSibling(""))),
        progress);
  }

  /**
   * Uploads the tar stream that a program writes, and extracts one member on the way.
   *
   * @param member the file to write, which has the member's name
   * @return empty if this store can't do that; the program has then not run
   */
  default Optional<StoredObject> putTar(
      String key, Encoding encoding, Feed writer, Path member, LongConsumer progress) {
    return Optional.empty();
  }

  /**
   * Returns a store whose uploads may record XXH128 checksums instead of SHA-256, which can halve
   * their CPU time. They start with {@code xxh128:}.
   */
  default ObjectStore withFastChecksums() {
    return this;
  }

  /**
   * Returns a store that marks its encrypted uploads as those of a manifest with a {@link
   * BackupManifest#MAC}. The mark can't be removed without the encryption key.
   */
  default ObjectStore forSignedManifests() {
    return this;
  }

  /**
   * Returns a store that refuses to read objects with that mark, because their manifest has lost
   * its MAC.
   */
  default ObjectStore forUnsignedManifests() {
    return this;
  }

  /** Reads the whole object, and verifies that it is intact. */
  void check(StoredObject object, Encoding encoding, LongConsumer progress);

  /**
   * Completes a backup of uploaded objects by writing its manifest.
   *
   * @param prefix the prefix of its objects' keys, ending with a slash
   */
  void publish(String prefix, BackupManifest manifest);

  /** Returns the manifest that was published at a prefix, or empty if there is none. */
  Optional<BackupManifest> manifest(String prefix);

  /** Returns the keys with a prefix, in byte order. */
  List<String> list(String prefix);

  /**
   * Returns the keys with a prefix that belong to incomplete uploads, whose uploader died or lost
   * its connection. They are not objects, but use space. Returns none if the store doesn't list
   * them.
   */
  default List<String> unfinished(String prefix) {
    return List.of();
  }

  /** Deletes all objects and incomplete uploads with a key prefix. */
  void remove(String prefix);

  /**
   * The result of an upload.
   *
   * @param object the stored object
   * @param head the start of the program's output, at most 64 KiB
   */
  record Stored(StoredObject object, String head) {}
}
