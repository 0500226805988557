package io.upm.agent.config;

import io.upm.agent.state.DurableFile;
import io.upm.agent.state.FileTrees;
import io.upm.host.archive.Digests;
import io.upm.spi.config.ConfigFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stores each configuration in a directory named after its digest. A symbolic link points to the
 * active one, so all its files change atomically.
 */
final class ConfigFiles {
  private final Path directory;
  private final Path link;

  /**
   * @param directory where configurations are stored
   * @param link the path at which the engine reads the active configuration
   */
  ConfigFiles(Path directory, Path link) {
    this.directory = directory;
    this.link = link;
  }

  /**
   * Returns a SHA-256 of the files' paths, contents and secret flags, independent of their order.
   */
  static String digest(List<ConfigFile> files) {
    MessageDigest digest = Digests.newSha256();
    files.stream()
        .sorted(Comparator.comparing(ConfigFile::path))
        .forEach(file -> {
          update(digest, file.path());
          update(digest, file.content());
          digest.update((byte) (file.secret() ? 1 : 0));
        });
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Returns the digest of the active configuration, if there is one. */
  Optional<String> activeDigest() throws IOException {
    try {
      Path target = link.resolveSibling(Files.readSymbolicLink(link));
      return Files.isDirectory(target)
          ? Optional.of(String.valueOf(target.getFileName()))
          : Optional.empty();
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Writes a configuration for validation, without activating it. */
  Path stage(String digest, List<ConfigFile> files) throws IOException {
    Path staged = directory.resolve(digest);
    for (ConfigFile file : files) {
      Path path = staged.resolve(file.path());
      byte[] content = file.content().getBytes(StandardCharsets.UTF_8);
      if (!hasContent(path, content)) {
        DurableFile.write(path, content, file.secret() ? DurableFile.PRIVATE : DurableFile.SHARED);
      }
    }
    return staged;
  }

  /** Activates a staged configuration. */
  void activate(String digest) throws IOException {
    if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.isSymbolicLink(link)) {
      throw new IOException(
          "%s was not created by the agent; move it away so that the instance can start"
              .formatted(link));
    }
    Path newLink = directory.resolve("link.new");
    Files.deleteIfExists(newLink);
    Path home = Objects.requireNonNull(link.getParent(), "the link must be on the data volume");
    Files.createSymbolicLink(newLink, home.relativize(directory.resolve(digest)));
    DurableFile.replace(newLink, link);
  }

  /** Deletes all configurations except the given ones. */
  void keepOnly(Set<String> digests) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    List<Path> others;
    try (Stream<Path> all = Files.list(directory)) {
      others = all.filter(path -> !digests.contains(String.valueOf(path.getFileName()))).toList();
    }
    for (Path other : others) {
      FileTrees.delete(other);
    }
  }

  private static boolean hasContent(Path file, byte[] content) throws IOException {
    return Files.isRegularFile(file) && MessageDigest.isEqual(Files.readAllBytes(file), content);
  }

  private static void update(MessageDigest digest, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    digest.update(Integer.toString(bytes.length).getBytes(StandardCharsets.UTF_8));
    digest.update((byte) ':');
    digest.update(bytes);
  }
}
