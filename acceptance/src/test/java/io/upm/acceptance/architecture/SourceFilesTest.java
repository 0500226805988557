package io.upm.acceptance.architecture;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the rules for source files in CONTRIBUTING.md. */
class SourceFilesTest {
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  /** A class name in a stack trace or an IDE search must lead to exactly one file. */
  @Test
  void noTwoClassesHaveTheSameName() throws IOException {
    var byName =
        sources("src/main/java", "src/test/java").stream()
            .filter(file -> !file.endsWith("package-info.java"))
            .collect(groupingBy(Path::getFileName));

    assertThat(byName.values()).isNotEmpty().filteredOn(files -> files.size() > 1).isEmpty();
  }

  static List<Path> sources(String... folders) throws IOException {
    Path root = EngineNamesTest.repository();
    var sources = new ArrayList<Path>();
    for (var module :
        MODULE.matcher(Files.readString(root.resolve("pom.xml"))).results().toList()) {
      for (String name : folders) {
        Path folder = root.resolve(module.group(1)).resolve(name);
        if (Files.isDirectory(folder)) {
          try (Stream<Path> files = Files.walk(folder)) {
            files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
          }
        }
      }
    }
    return sources;
  }
}
