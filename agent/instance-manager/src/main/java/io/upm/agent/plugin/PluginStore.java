package io.upm.agent.plugin;

import io.upm.agent.state.DurableFile;
import io.upm.agent.state.FileTrees;
import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginKey;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores plugin archives on the data volume, named after their digests, so that a Pod can restart
 * without the runtime. Thread-safe.
 */
public final class PluginStore {
  private static final Logger LOG = LoggerFactory.getLogger(PluginStore.class);
  private static final String KEY_SUFFIX = ".key";
  private static final String PARTIAL_SUFFIX = ".part";

  private static final int CHUNK_BYTES = 64 << 10;

  private final Path directory;

  public PluginStore(Path directory) {
    this.directory = directory;
  }

  /** Creates the directory and deletes incomplete uploads. */
  public void open() throws IOException {
    Files.createDirectories(directory);
    for (Path file : files(PARTIAL_SUFFIX)) {
      Files.delete(file);
    }
  }

  /** Returns the stored plugins, sorted by id, version and digest. */
  public synchronized List<PluginKey> list() throws IOException {
    var keys = new ArrayList<PluginKey>();
    for (Path file : files(KEY_SUFFIX)) {
      read(file).filter(key -> Files.isRegularFile(zip(key.digest()))).ifPresent(keys::add);
    }
    keys.sort(
        Comparator.comparing(PluginKey::id)
            .thenComparing(PluginKey::version)
            .thenComparing(PluginKey::digest));
    return keys;
  }

  /** Starts an upload. */
  public PluginUpload receive(PluginKey key) throws IOException {
    return PluginUpload.into(
        Files.createTempFile(directory, key.digest(), PARTIAL_SUFFIX), key, this::store);
  }

  /**
   * Takes a plugin from the store of a snapshot's unit, which is faster than its upload, and
   * deletes that store. The archive is verified like an upload.
   */
  public void takeFrom(Path other, PluginKey key) throws IOException {
    Path zip = new PluginStore(other).zip(key.digest());
    if (Files.isRegularFile(zip, LinkOption.NOFOLLOW_LINKS)) {
      try (PluginUpload upload = receive(key);
          InputStream content = Files.newInputStream(zip)) {
        for (byte[] chunk = content.readNBytes(CHUNK_BYTES);
            chunk.length > 0;
            chunk = content.readNBytes(CHUNK_BYTES)) {
          upload.write(ByteBuffer.wrap(chunk));
        }
        upload.complete();
      } catch (IllegalArgumentException e) {
        LOG.warn("ignoring {}: {}", zip, e.getMessage());
      }
    }
    if (Files.exists(other)) {
      FileTrees.delete(other);
    }
  }

  /**
   * Reads a stored archive, whose digest the caller must compare.
   *
   * @throws io.upm.host.archive.PluginArchiveException if it is missing or corrupt
   */
  public PluginArchive archive(PluginKey key) {
    return PluginArchive.readDelivered(zip(key.digest()));
  }

  /** Deletes an archive if it exists. */
  public synchronized void delete(String digest) throws IOException {
    Files.deleteIfExists(keyFile(digest));
    Files.deleteIfExists(zip(digest));
  }

  /** Records which plugin is active. */
  public synchronized void recordActive(PluginKey key) throws IOException {
    DurableFile.write(activeKeyFile(), line(key));
  }

  /** Returns the plugin that was active last. */
  public synchronized Optional<PluginKey> lastActive() throws IOException {
    return read(activeKeyFile());
  }

  private synchronized void store(Path received, PluginKey key) throws IOException {
    DurableFile.replace(received, zip(key.digest()));
    DurableFile.write(keyFile(key.digest()), line(key));
    LOG.info("stored plugin {}", key);
  }

  static PluginKey parseKey(String line) {
    String[] parts = line.strip().split(" ", -1);
    if (parts.length != 3) {
      throw new IllegalArgumentException("expected three fields");
    }
    return new PluginKey(parts[0], parts[1], parts[2]);
  }

  static String line(PluginKey key) {
    return key.id() + " " + key.version() + " " + key.digest() + "\n";
  }

  private static Optional<PluginKey> read(Path file) throws IOException {
    try {
      return Optional.of(parseKey(Files.readString(file)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      LOG.warn("ignoring {}: {}", file, e.getMessage());
      return Optional.empty();
    }
  }

  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  private Path activeKeyFile() {
    return directory.resolveSibling("active.key");
  }

  private Path zip(String digest) {
    return directory.resolve(digest + ".zip");
  }

  private Path keyFile(String digest) {
    return directory.resolve(digest + KEY_SUFFIX);
  }
}
