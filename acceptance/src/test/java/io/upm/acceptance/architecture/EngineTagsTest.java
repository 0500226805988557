package io.upm.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Checks the tags by which the test runner chooses node tests and the images to build. The runner
 * reads only the {@code @Tag} annotations that start a line in a concrete {@code *IT.java} file. A
 * test that lacks an engine's tag would run without that engine's image, and would not run after a
 * change in that engine's plugin.
 */
class EngineTagsTest {
  private static final Path TESTS =
      Path.of("src", "test", "java", "io", "upm", "acceptance", "node");

  /** The plugins that only work with another plugin's engine, and that engine. */
  private static final Map<String, String> ADD_ONS =
      Map.of("mysql-router", "mysql", "proxysql", "mysql", "pgbouncer", "postgresql");

  /** Maps the tag of each additional image to its engine. */
  private static final Map<String, String> IMAGE_TAGS =
      Map.of(
          "mysql-8.0",
          "mysql",
          "mysql-9.7",
          "mysql",
          "valkey-9",
          "redis",
          "zookeeper-3.8.4",
          "zookeeper",
          "postgresql-15",
          "postgresql",
          "elasticsearch-7",
          "elasticsearch",
          "elasticsearch-8",
          "elasticsearch",
          "opensearch-2",
          "elasticsearch",
          "opensearch-3",
          "elasticsearch");

  private static final Set<String> OTHER_TAGS =
      Set.of(
          "quick",
          "side-by-side",
          "snapshots",
          "ipv6",
          "base-image",
          "docs",
          "scenarios",
          "hub",
          "two-clusters",
          "client-tools");

  /**
   * Maps a tag to the pattern of code that needs it. For all other plugins, the pattern is the name
   * of the plugin's folder.
   */
  private static final Map<String, String> USAGE =
      Map.of(
          // Some helpers use MySQL without naming it.
          "mysql",
          "(?i:mysql)|\"unitset\\.yaml\"|Manifests\\.replicated|DatabaseClient\\.(of|at)"
              + "|new ReplicatedSet\\([^,()]+,[^,()]+\\)",
          "mysql-router",
          "(?i)mysql.?router|router\\.yaml",
          "postgresql",
          "(?i)postgres",
          "mysql-9.7",
          "UPM_MYSQL_NEWEST",
          "base-image",
          "upm\\.local/base",
          "scenarios",
          "extends (Node|Sql)Scenarios",
          "docs",
          "\\b(Pages|PageCommands)\\.");

  private static final Pattern TAG = Pattern.compile("(?m)^@Tag\\(\"([^\"]+)\"\\)$");

  /** Group 1 matches literals, so that the slashes of a URL don't start a comment. */
  private static final Pattern LITERAL_OR_IGNORED =
      Pattern.compile(
          "(?sm)(\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]|\\\\.)')"
              + "|/\\*.*?\\*/|//[^\\n]*|^import [^\\n]*|^@Tag\\([^\\n]*");

  private static final Set<String> PLUGINS = new TreeSet<>();
  private static final List<NodeTest> NODE_TESTS = new ArrayList<>();

  /** A concrete test class. Its code has no comments, imports or class-level tags. */
  private record NodeTest(String name, Set<String> tags, String code) {
    static NodeTest parse(String name, String source) {
      return new NodeTest(
          name,
          TAG.matcher(source).results().map(tag -> tag.group(1)).collect(Collectors.toSet()),
          LITERAL_OR_IGNORED.matcher(source).replaceAll("$1"));
    }

    boolean needs(String tag) {
      return Pattern.compile(USAGE.getOrDefault(tag, "(?i)" + Pattern.quote(tag)))
          .matcher(code)
          .find();
    }
  }

  @BeforeAll
  static void readSources() throws IOException {
    Path plugins = EngineNamesTest.repository().resolve("plugins");
    try (var folders = Files.newDirectoryStream(plugins, Files::isDirectory)) {
      folders.forEach(folder -> PLUGINS.add(String.valueOf(folder.getFileName())));
    }
    try (var files = Files.walk(TESTS)) {
      for (Path file : files.filter(path -> path.toString().endsWith("IT.java")).toList()) {
        NODE_TESTS.add(NodeTest.parse(String.valueOf(file.getFileName()), Files.readString(file)));
      }
    }
    assertThat(PLUGINS).isNotEmpty();
    assertThat(NODE_TESTS).isNotEmpty();
  }

  @Test
  void aTestIsTaggedWithAtMostOneEngine() {
    assertThat(NODE_TESTS)
        .allSatisfy(test ->
            assertThat(test.tags())
                .as("engine tags of %s", test.name())
                .filteredOn(EngineTagsTest::isEngine)
                .hasSizeLessThanOrEqualTo(1));
  }

  @Test
  void aTestIsTaggedWithEverythingThatItsCodeUses() {
    var tags = new TreeSet<>(PLUGINS);
    tags.addAll(USAGE.keySet());
    var missing = new ArrayList<String>();
    for (NodeTest test : NODE_TESTS) {
      tags.stream()
          .filter(tag -> test.needs(tag) && !test.tags().contains(tag))
          .forEach(tag -> missing.add("%s lacks @Tag(\"%s\").".formatted(test.name(), tag)));
    }

    assertThat(missing).isEmpty();
  }

  @Test
  void theTagOfAnAddOnOrAnImageComesWithTheTagOfItsEngine() {
    for (NodeTest test : NODE_TESTS) {
      for (String tag : test.tags()) {
        assertThat(test.tags())
            .as("tags of %s", test.name())
            .contains(ADD_ONS.getOrDefault(tag, tag), IMAGE_TAGS.getOrDefault(tag, tag));
      }
    }
  }

  @Test
  void theRunnerCanReadEveryTag() {
    var known = new TreeSet<>(PLUGINS);
    known.addAll(IMAGE_TAGS.keySet());
    known.addAll(OTHER_TAGS);
    for (NodeTest test : NODE_TESTS) {
      assertThat(known).as("tags that %s may have", test.name()).containsAll(test.tags());
      assertThat(test.code())
          .as("%s must be concrete, and each tag must start a line above the class", test.name())
          .doesNotContain("@Tag(")
          .doesNotContainPattern("(?m)^(public )?abstract class");
    }
  }

  @Test
  void everyEngineHasAQuickSmokeTest() {
    List<String> covered =
        NODE_TESTS.stream()
            .filter(test -> test.tags().contains("quick"))
            .filter(test -> test.code().contains("extends SmokeScenario"))
            .flatMap(test -> test.tags().stream())
            .toList();

    assertThat(PLUGINS)
        .as("engines, each of which needs a subclass of SmokeScenario with the tag quick")
        .filteredOn(EngineTagsTest::isEngine)
        .isSubsetOf(covered);
  }

  @Test
  void everyEngineRunsTheScenarios() {
    List<String> covered =
        NODE_TESTS.stream()
            .filter(test -> test.needs("scenarios"))
            .flatMap(test -> test.tags().stream())
            .toList();

    assertThat(PLUGINS)
        .as("engines, each of which needs a subclass of NodeScenarios")
        .filteredOn(EngineTagsTest::isEngine)
        .isSubsetOf(covered);
  }

  @Test
  void commentsAndImportsAreIgnoredButLiteralsAreNot() {
    var test =
        NodeTest.parse(
            "ExampleIT.java",
            """
            import example.KafkaClients;
            /** Redis is faster. */
            @Tag("mysql")
            class ExampleIT {
              String place = "s3://backups/postgres"; // ZooKeeper has none.
            }
            """);

    assertThat(test.tags()).containsExactly("mysql");
    assertThat(PLUGINS).filteredOn(test::needs).containsExactly("postgresql");
  }

  private static boolean isEngine(String tag) {
    return PLUGINS.contains(tag) && !ADD_ONS.containsKey(tag);
  }
}
