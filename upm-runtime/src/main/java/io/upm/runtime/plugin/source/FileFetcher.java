package io.upm.runtime.plugin.source;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads archives from the runtime's file system, such as a volume. The signature is {@code
 * <zip>.sig}.
 */
final class FileFetcher {
  private static final int MAX_SIGNATURE = 64 << 10;

  Optional<byte[]> fetch(PluginSource.File source, OutputStream into, Fetcher.Progress progress)
      throws IOException, PluginRejectedException {
    Path file = source.path();
    if (!Files.isRegularFile(file)) {
      throw new NoSuchFileException(
          "there is no file %s in the runtime's container".formatted(file));
    }
    long size = Files.size(file);
    if (size > Fetcher.MAX_BYTES) {
      throw new PluginRejectedException(
          PluginRejectedException.Reason.TOO_LARGE,
          "%s is larger than %d MiB".formatted(source.text(), Fetcher.MAX_BYTES >> 20));
    }
    Files.copy(file, into);
    progress.onBytes(size, size);
    Path signature = Path.of(file + ".sig");
    return Files.isRegularFile(signature) && Files.size(signature) <= MAX_SIGNATURE
        ? Optional.of(Files.readAllBytes(signature))
        : Optional.empty();
  }
}
