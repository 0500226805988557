package io.upm.agent;

import static java.util.Objects.requireNonNull;

import io.upm.agent.state.StateDirectory;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The files that a release has written, in its folder of {@code acceptance/released}. */
public record ReleasedFiles(Path release) {
  /** The source of arguments for a test that runs with each release. */
  public static final String ALL = "io.upm.agent.ReleasedFiles#all";

  static List<ReleasedFiles> all() throws IOException {
    try (var releases = Files.list(Path.of("../../acceptance/released"))) {
      return releases
          .filter(release -> Files.exists(release.resolve("agents.zip")))
          .sorted()
          .map(ReleasedFiles::new)
          .toList();
    }
  }

  /** Returns the files of a zip, which are unpacked into a folder. */
  public List<Path> unpack(String name, Path folder) throws IOException {
    try (var zip = FileSystems.newFileSystem(release.resolve(name));
        var all = Files.walk(zip.getPath(""))) {
      List<Path> files = all.filter(Files::isRegularFile).toList();
      for (Path file : files) {
        Path target = folder.resolve(file.toString());
        Files.createDirectories(requireNonNull(target.getParent()));
        Files.copy(file, target);
      }
      return files.stream().map(file -> folder.resolve(file.toString())).toList();
    }
  }

  /** Unpacks each unit's data volume into {@code NAMESPACE/UNIT} of a folder. */
  public List<StateDirectory> volumesIn(Path folder) throws IOException {
    List<Path> links =
        unpack("agents.zip", folder).stream()
            .filter(file -> folder.relativize(file).toString().matches("[^/]+/[^/]+/conf"))
            .toList();
    // Java reads a symbolic link in a zip as a file that has its target.
    for (Path link : links) {
      Path target = Path.of(Files.readString(link));
      Files.delete(link);
      Files.createSymbolicLink(link, target);
    }
    if (links.isEmpty()) {
      throw new AssertionError(release + " has no volume");
    }
    return links.stream()
        .map(link -> new StateDirectory(requireNonNull(link.getParent())))
        .toList();
  }

  @Override
  public String toString() {
    return release.getFileName().toString();
  }
}
