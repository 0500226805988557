package io.upm.acceptance.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that each row of the table "Who can do what" names tests that exist. */
class SecurityPageTest {
  private static final Path ROOT = Path.of("..");
  private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");

  @Test
  void eachRowNamesExistingTests() throws IOException {
    Map<String, Path> sources = testSources();
    List<String> rows =
        Pages.read(ROOT.resolve("docs/setup/security.md"))
            .lines()
            .dropWhile(line -> !line.equals("| party | can | cannot | tests |"))
            .takeWhile(line -> line.startsWith("|"))
            .skip(2)
            .toList();

    assertThat(rows)
        .isNotEmpty()
        .allSatisfy(row -> {
          String tests = row.split("\\|", -1)[4].strip();
          assertThat(tests.replace("`", "").split(", ", -1))
              .allMatch(test -> exists(test, sources), "a script, CLASS or CLASS#METHOD");
        });
  }

  private static boolean exists(String test, Map<String, Path> sources) {
    if (test.startsWith("hack/")) {
      return Files.isRegularFile(ROOT.resolve(test));
    }
    String[] classAndMethod = test.split("#", 2);
    Path source = sources.get(classAndMethod[0] + ".java");
    return source != null
        && (classAndMethod.length == 1
            || Pages.read(source).contains("void " + classAndMethod[1] + "("));
  }

  private static Map<String, Path> testSources() throws IOException {
    var sources = new HashMap<String, Path>();
    for (var module : MODULE.matcher(Pages.read(ROOT.resolve("pom.xml"))).results().toList()) {
      Path folder = ROOT.resolve(module.group(1)).resolve("src/test/java");
      if (Files.isDirectory(folder)) {
        try (Stream<Path> files = Files.walk(folder)) {
          files.forEach(file -> sources.put(file.getFileName().toString(), file));
        }
      }
    }
    return sources;
  }
}
