package io.upm.agent.plugin;

import io.upm.host.archive.PluginArchive;
import io.upm.host.archive.PluginArchiveException;
import io.upm.host.archive.PluginKey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An upload of a plugin archive. The archive is stored only if it matches the expected key. Not
 * thread-safe.
 */
public final class PluginUpload implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PluginUpload.class);
  private static final long MAX_BYTES = 256L << 20;

  private final Path file;
  private final PluginKey expected;
  private final Destination destination;
  private final FileChannel channel;
  private long size;

  /** Takes over the complete file. */
  @FunctionalInterface
  interface Destination {
    void store(Path received, PluginKey key) throws IOException;
  }

  private PluginUpload(
      Path file, PluginKey expected, Destination destination, FileChannel channel) {
    this.file = file;
    this.expected = expected;
    this.destination = destination;
    this.channel = channel;
  }

  static PluginUpload into(Path file, PluginKey expected, Destination destination)
      throws IOException {
    return new PluginUpload(
        file, expected, destination, FileChannel.open(file, StandardOpenOption.WRITE));
  }

  /**
   * Appends a chunk.
   *
   * @throws IllegalArgumentException if the archive becomes too large
   */
  public void write(ByteBuffer chunk) throws IOException {
    size += chunk.remaining();
    if (size > MAX_BYTES) {
      throw new IllegalArgumentException(
          "plugin %s is larger than %d MiB".formatted(expected, MAX_BYTES >> 20));
    }
    while (chunk.hasRemaining()) {
      channel.write(chunk);
    }
  }

  /**
   * Verifies the archive and stores it durably.
   *
   * @throws IllegalArgumentException if it is not the expected plugin
   */
  public void complete() throws IOException {
    channel.force(true);
    channel.close();
    PluginKey received;
    try {
      received = PluginArchive.readDelivered(file).key();
    } catch (PluginArchiveException e) {
      throw new IllegalArgumentException(
          "the upload of plugin %s is not a plugin archive: %s".formatted(expected, e.getMessage()),
          e);
    }
    if (!received.equals(expected)) {
      throw new IllegalArgumentException(
          "the upload of plugin %s has digest %s and contains %s"
              .formatted(expected, received.digest(), received));
    }
    destination.store(file, expected);
  }

  /** Discards an incomplete upload. */
  @Override
  public void close() {
    try {
      channel.close();
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("cannot delete {}: {}", file, e.getMessage());
    }
  }
}
