package io.upm.runtime.plugin.source;

import io.upm.host.archive.Digests;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A content-addressed cache of archives, {@code sha256/<digest>.zip}, and their signatures. Files
 * appear atomically and are verified on each lookup, so several processes may share a cache, and
 * corrupt entries are replaced.
 */
public final class PluginCache {
  private static final Logger LOG = LoggerFactory.getLogger(PluginCache.class);
  private static final String ZIP = ".zip";
  private static final String SIGNATURE = ".sig";
  private static final String INCOMPLETE = ".incomplete-";
  private static final int MAX_SIGNATURE = 64 << 10;

  /** Recent files are kept, because another process may have just fetched them. */
  private static final Duration GRACE = Duration.ofHours(1);

  private final Path directory;
  private final InstantSource clock;

  /**
   * @param root a writable directory; created if it is missing
   */
  public PluginCache(Path root, InstantSource clock) {
    this.directory = root.resolve("sha256");
    this.clock = clock;
  }

  /** Returns the archive with this digest. Deletes it if it is corrupt. */
  public Optional<Path> find(String digest) throws IOException {
    Path zip = directory.resolve(digest + ZIP);
    if (!Files.isRegularFile(zip)) {
      return Optional.empty();
    }
    if (Digests.sha256(zip).equals(digest)) {
      return Optional.of(zip);
    }
    LOG.warn("deleting the corrupt archive {}; it is fetched again when it is needed", zip);
    Files.deleteIfExists(zip);
    return Optional.empty();
  }

  /** Returns whether an archive is stored under this digest, without verifying it. */
  public boolean has(String digest) {
    return Files.isRegularFile(directory.resolve(digest + ZIP));
  }

  /** Returns the signature that was stored with an archive. */
  public Optional<byte[]> signature(String digest) throws IOException {
    Path file = directory.resolve(digest + SIGNATURE);
    return Files.isRegularFile(file) && Files.size(file) <= MAX_SIGNATURE
        ? Optional.of(Files.readAllBytes(file))
        : Optional.empty();
  }

  /** An archive that is being written to the cache. */
  public final class Incoming implements AutoCloseable {
    private final Path file;
    private String digest = "";

    private Incoming() throws IOException {
      Files.createDirectories(directory);
      file = Files.createTempFile(directory, INCOMPLETE, ZIP);
    }

    /** Opens the stream for its bytes. */
    public OutputStream open() throws IOException {
      return new DigestOutputStream(Files.newOutputStream(file), Digests.newSha256()) {
        @Override
        public void close() throws IOException {
          super.close();
          Incoming.this.digest = HexFormat.of().formatHex(getMessageDigest().digest());
        }
      };
    }

    public Path file() {
      return file;
    }

    /** Returns the lower-case hexadecimal SHA-256 of what was written. */
    public String digest() {
      return digest;
    }

    /**
     * Moves the archive into place. The signature goes first, so that a signed archive never
     * appears without it.
     */
    public Path commit(Optional<byte[]> signature) throws IOException {
      if (signature.isPresent()) {
        Path part = Files.createTempFile(directory, INCOMPLETE, SIGNATURE);
        Files.write(part, signature.get());
        Files.move(part, directory.resolve(digest + SIGNATURE), StandardCopyOption.ATOMIC_MOVE);
      }
      return Files.move(file, directory.resolve(digest + ZIP), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
      Files.deleteIfExists(file);
    }
  }

  public Incoming incoming() throws IOException {
    return new Incoming();
  }

  /** Deletes unreferenced files, including incomplete ones left by a crash. */
  public void keepOnly(Set<String> digests) {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (var files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String name = String.valueOf(file.getFileName());
        boolean referenced = digests.contains(name.replaceFirst("\\.(zip|sig)$", ""));
        if (!referenced && isPastGrace(file)) {
          Files.deleteIfExists(file);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot clean the plugin cache " + directory, e);
    }
  }

  private boolean isPastGrace(Path file) throws IOException {
    try {
      return Files.getLastModifiedTime(file).toInstant().isBefore(clock.instant().minus(GRACE));
    } catch (NoSuchFileException e) {
      return false;
    }
  }
}
