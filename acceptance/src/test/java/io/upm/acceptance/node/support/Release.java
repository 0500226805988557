package io.upm.acceptance.node.support;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A folder of {@code acceptance/released}, with what that release has written. */
public record Release(String version) implements Comparable<Release> {
  /** The source of arguments for a test that runs with each release. */
  public static final String ALL = "io.upm.acceptance.node.support.Release#all";

  public static final String ENCRYPTION_KEY = "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=";

  private static final Path RELEASED = Path.of("released").toAbsolutePath();

  /** Returns the releases, oldest first. */
  public static List<Release> all() {
    try (var folders = Files.list(RELEASED)) {
      return folders
          .map(folder -> folder.getFileName().toString())
          .filter(name -> name.matches("\\d.*"))
          .map(Release::new)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public boolean isAtLeast(String other) {
    return compareTo(new Release(other)) >= 0;
  }

  public Path file(String name) {
    return RELEASED.resolve(version).resolve(name);
  }

  /** Returns the contents of a zip by path. */
  public SortedMap<String, byte[]> read(String name) throws IOException {
    var contents = new TreeMap<String, byte[]>();
    try (var zip = FileSystems.newFileSystem(file(name));
        var files = Files.walk(zip.getPath(""))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        contents.put(file.toString(), Files.readAllBytes(file));
      }
    }
    return contents;
  }

  /** Puts the release's objects into the folder from which an S3 server serves its bucket. */
  public void copyBucketTo(Path folder) throws IOException {
    for (var object : read("bucket.zip").entrySet()) {
      Path target = folder.resolve(object.getKey());
      Files.createDirectories(requireNonNull(target.getParent()));
      Files.write(target, object.getValue());
    }
  }

  /** Returns the prefix of the release's BackupStore {@code s3} or {@code encrypted}. */
  public String prefixOf(String store) {
    return "upm-%s/%s".formatted(version, store);
  }

  @Override
  public int compareTo(Release other) {
    return Arrays.compare(numbers(), other.numbers());
  }

  private int[] numbers() {
    return Stream.of(version.split("[.-]", -1)).mapToInt(Integer::parseInt).toArray();
  }

  @Override
  public String toString() {
    return version;
  }
}
