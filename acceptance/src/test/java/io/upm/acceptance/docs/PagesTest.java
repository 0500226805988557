package io.upm.acceptance.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.upm.cli.UpmCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the checks of the documentation that need no cluster. */
class PagesTest {
  private static final Pattern LINK = Pattern.compile("]\\(([^):]+)\\)");
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^ +|`)(?:\\./)?upm ([a-z][a-z-]*)\\b");

  /** The subcommands of the {@code ./upm} script and of the CLI. */
  private static final Set<String> COMMANDS =
      Stream.concat(
              Stream.of("up", "down", "build", "release", "test"),
              UpmCli.commandLine().getSubcommands().keySet().stream())
          .collect(Collectors.toSet());

  /** Chart values that are free-form maps, whose keys are not checked. */
  private static final Set<String> FREE =
      Set.of("labels", "annotations", "imageOverrides", "nodeSelector", "affinity", "resources");

  private static final YAMLMapper YAML = new YAMLMapper();

  static List<Path> pages() {
    return Pages.all();
  }

  static Stream<Pages.Block> values() {
    return Pages.values().stream();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void linkToExistingFilesAndSections(Path page) {
    var dead = new ArrayList<String>();
    Matcher links = LINK.matcher(Pages.read(page));
    while (links.find()) {
      if (!Pages.resolves(page, links.group(1))) {
        dead.add(links.group(1));
      }
    }

    assertThat(dead).isEmpty();
  }

  /** The site gets its navigation from the index, and its build fails if a page is missing. */
  @Test
  void areAllInTheIndex() {
    Path index = Pages.README.resolveSibling("docs/README.md");
    List<Path> listed =
        LINK.matcher(Pages.read(index))
            .results()
            .map(link -> index.resolveSibling(link.group(1)))
            .toList();

    assertThat(listed)
        .containsAll(
            pages().stream().filter(page -> !Set.of(index, Pages.README).contains(page)).toList());
  }

  @ParameterizedTest
  @MethodSource("pages")
  void nameCommandsThatThereAre(Path page) {
    var unknown = new ArrayList<String>();
    Matcher commands = COMMAND.matcher(Pages.read(page));
    while (commands.find()) {
      if (!COMMANDS.contains(commands.group(1))) {
        unknown.add(commands.group(1));
      }
    }

    assertThat(unknown).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/hub/clusters.md",
        "docs/mysql/failover.md",
        "docs/operate/disaster-recovery.md",
        "docs/operate/import.md#older-servers",
        "docs/setup/migrate.md",
        "docs/setup/upgrade.md"
      })
  void keepWhatReleasesReferTo(String link) {
    assertThat(Pages.resolves(Pages.README, link)).isTrue();
  }

  /** Readers paste examples, and would then encrypt their backups with a public key. */
  @ParameterizedTest
  @MethodSource("pages")
  void haveNoUsableEncryptionKey(Path page) {
    assertThat(Pages.read(page)).doesNotContainPattern("encryptionKey\\W+[A-Za-z0-9+/]{43}");
  }

  /** Readers apply examples unchanged, and would then run a database with public passwords. */
  @Test
  void examplesContainNoSecret() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("..", "examples"))) {
      assertThat(files.filter(file -> file.toString().endsWith(".yaml")))
          .isNotEmpty()
          .noneMatch(file -> Pages.read(file).contains("kind: Secret"));
    }
  }

  @ParameterizedTest
  @MethodSource("values")
  void nameSettingsThatTheChartHas(Pages.Block block) throws IOException {
    JsonNode chart = YAML.readTree(Path.of("..", "charts", "upm", "values.yaml").toFile());
    var unknown = new ArrayList<String>();

    collectUnknown("", YAML.readTree(block.text()), chart, unknown);

    assertThat(unknown).isEmpty();
  }

  private static void collectUnknown(
      String path, JsonNode wanted, JsonNode chart, List<String> unknown) {
    for (Map.Entry<String, JsonNode> field : wanted.properties()) {
      String name = path + "." + field.getKey();
      if (!chart.has(field.getKey())) {
        unknown.add(name);
      } else if (field.getValue().isObject() && !FREE.contains(field.getKey())) {
        collectUnknown(name, field.getValue(), chart.path(field.getKey()), unknown);
      }
    }
  }
}
