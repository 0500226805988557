package io.upm.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Finds cycles between packages in the sources, because class files don't show the use of a
 * constant. A module's root package has both its entry point and what all its packages share, so
 * each class there counts by itself. The packages of the SPI and the test kit are released, and
 * can't change.
 */
class PackageCyclesTest {
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (?:static )?(io\\.upm(?:\\.[a-z]\\w*)+\\.([A-Z]\\w*))(.*)");
  private static final Pattern NOT_CODE =
      Pattern.compile("(?ms)^\\s*/\\*.*?\\*/|^\\s*//[^\\n]*|^import [^\\n]*");
  private static final Pattern TYPE = Pattern.compile("\\b[A-Z]\\w*");
  private static final Pattern ROOT = Pattern.compile("io\\.upm\\.(plugin\\.)?\\w+");
  private static final Pattern RELEASED = Pattern.compile("io\\.upm\\.(spi|testkit)\\b.*");

  @Test
  void packagesAreFreeOfCycles() throws IOException {
    var sources = new HashMap<String, String>();
    for (Path file : SourceFilesTest.sources("src/main/java")) {
      String text = Files.readString(file);
      String name = String.valueOf(file.getFileName()).replace(".java", "");
      PACKAGE
          .matcher(text)
          .results()
          .limit(1)
          .forEach(found -> sources.put(found.group(1) + "." + name, text));
    }
    sources.keySet().removeIf(RELEASED.asMatchPredicate());

    assertThat(sources).hasSizeGreaterThan(1000);
    assertThat(usesInCycles(sources)).isEmpty();
  }

  @Test
  void seesACycleThroughARootClassAndAConstant() {
    var sources =
        Map.of(
            "io.upm.plugin.a.Programs", "import io.upm.plugin.a.backup.Restore;\nRestore.NAME",
            "io.upm.plugin.a.backup.Restore", "import io.upm.plugin.a.Programs;\nPrograms.OPTIONS",
            "io.upm.plugin.a.Plugin", "import io.upm.plugin.a.backup.Restore;\nnew Restore()");

    assertThat(usesInCycles(sources))
        .containsExactly(
            "io.upm.plugin.a.Programs uses io.upm.plugin.a.backup.Restore",
            "io.upm.plugin.a.backup.Restore uses io.upm.plugin.a.Programs");
  }

  /** Returns one use for each arrow that leaves a package and leads back to it. */
  private static Set<String> usesInCycles(Map<String, String> sources) {
    var arrows = new HashMap<String, Map<String, String>>();
    sources.forEach((type, text) -> {
      for (String used : usedTypes(type, text)) {
        if (sources.containsKey(used)) {
          arrows
              .computeIfAbsent(nodeOf(type), _ -> new TreeMap<>())
              .put(nodeOf(used), type + " uses " + used);
        }
      }
    });
    var uses = new TreeSet<String>();
    arrows.forEach((from, targets) ->
        targets.forEach((to, use) -> {
          if (!packageOfNode(from).equals(packageOfNode(to)) && reaches(to, from, arrows)) {
            uses.add(use);
          }
        }));
    return uses;
  }

  private static Set<String> usedTypes(String type, String text) {
    var names = new HashSet<String>();
    TYPE.matcher(NOT_CODE.matcher(text).replaceAll(""))
        .results()
        .forEach(one -> names.add(one.group()));
    var used = new HashSet<String>();
    names.forEach(name -> used.add(packageOf(type) + "." + name));
    IMPORT
        .matcher(text)
        .results()
        .filter(found -> names.contains(found.group(2)) || !found.group(3).equals(";"))
        .forEach(found -> used.add(found.group(1)));
    return used;
  }

  private static boolean reaches(String from, String to, Map<String, Map<String, String>> arrows) {
    var seen = new HashSet<String>();
    var open = new ArrayDeque<>(List.of(from));
    while (!open.isEmpty()) {
      arrows.getOrDefault(open.pop(), Map.of()).keySet().stream()
          .filter(seen::add)
          .forEach(open::push);
    }
    return seen.contains(to);
  }

  private static String nodeOf(String type) {
    return ROOT.matcher(packageOf(type)).matches() ? type : packageOf(type);
  }

  private static String packageOfNode(String node) {
    return node.replaceFirst("\\.[A-Z]\\w*$", "");
  }

  private static String packageOf(String type) {
    return type.substring(0, type.lastIndexOf('.'));
  }
}
