package io.upm.acceptance.author;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/**
 * Creates a local Maven repository like a plugin author's. It links to this machine's repository,
 * but has UPM's freshly built artifacts instead of any that were installed earlier.
 *
 * <p>It may lack Maven's own plugins, because UPM's modules can come from the build cache without a
 * run of Maven. So the first build with it must not be offline.
 */
public final class LocalRepository {
  private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
  private static final Path PRESENT =
      Path.of(
          System.getProperty(
              "maven.repo.local", System.getProperty("user.home") + "/.m2/repository"));

  /** Maps each artifact id to its module's folder. */
  private static final Map<String, String> ARTIFACTS =
      Map.of(
          "upm-spi",
          "upm-spi",
          "upm-host",
          "lib/host",
          "upm-testkit",
          "sdk/testkit",
          "upm-scenarios",
          "sdk/scenarios",
          "upm-records",
          "lib/records",
          "upm-plugin-kit",
          "sdk/kit");

  private LocalRepository() {}

  /** The version that this checkout builds. Maven passes it to the integration tests. */
  public static String upmVersion() {
    return Objects.requireNonNull(System.getProperty("upm.version"), "system property upm.version");
  }

  /** Whether the jars of all artifacts have been built. */
  static boolean isBuilt(String version) {
    return ARTIFACTS.keySet().stream().allMatch(artifact -> Files.exists(jar(artifact, version)));
  }

  private static Path folder(String artifact) {
    return CHECKOUT.resolve(Objects.requireNonNull(ARTIFACTS.get(artifact)));
  }

  private static Path jar(String artifact, String version) {
    return folder(artifact).resolve("target").resolve("%s-%s.jar".formatted(artifact, version));
  }

  /** Creates the repository in the directory, and returns the directory. */
  public static Path make(Path directory, String version) throws IOException {
    Path group = directory.resolve("io").resolve("upm");
    Files.createDirectories(group);
    link(PRESENT, directory, "io");
    link(PRESENT.resolve("io"), directory.resolve("io"), "upm");
    add(group, "upm-parent", version, CHECKOUT.resolve("pom.xml"), "pom");
    for (String artifact : ARTIFACTS.keySet()) {
      add(group, artifact, version, folder(artifact).resolve("pom.xml"), "pom");
      add(group, artifact, version, jar(artifact, version), "jar");
    }
    return directory;
  }

  private static void link(Path from, Path into, String except) throws IOException {
    try (var entries = Files.list(from)) {
      for (Path entry : entries.toList()) {
        String name = Objects.requireNonNull(entry.getFileName()).toString();
        if (!name.equals(except)) {
          Files.createSymbolicLink(into.resolve(name), entry);
        }
      }
    }
  }

  private static void add(Path group, String artifact, String version, Path file, String type)
      throws IOException {
    Path folder = Files.createDirectories(group.resolve(artifact).resolve(version));
    Files.copy(file, folder.resolve("%s-%s.%s".formatted(artifact, version, type)));
  }
}
