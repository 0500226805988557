package io.upm.acceptance.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.UpmCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Names that users, plugins or stored data depend on must survive every refactoring. They are
 * listed in {@code acceptance/released}. Add a line there when you release such a name, and don't
 * change or remove one. The SPI has its own list, in {@code upm-spi/api}.
 */
class ReleasedNamesTest {
  private static final Path REPOSITORY = EngineNamesTest.repository();
  private static final Path RELEASED = REPOSITORY.resolve("acceptance/released");

  @Test
  void theTestKitKeepsItsPublicApi() throws IOException {
    Set<String> api = CompiledNames.read(REPOSITORY, List.of("sdk/testkit")).publicApi();

    assertThat(lines(RELEASED.resolve("kits.api")))
        .filteredOn(line -> !api.contains(line))
        .isEmpty();
  }

  @Test
  void theToolKeepsItsCommandsAndFlags() throws IOException {
    var usage = new TreeSet<String>();
    collectUsage("upm", UpmCli.commandLine(), usage);

    assertThat(lines(RELEASED.resolve("commands.txt")))
        .filteredOn(line -> !usage.contains(line))
        .isEmpty();
  }

  /** Covers the keys of facts and intents, step kinds, labels, file names and metric names. */
  @ParameterizedTest
  @MethodSource("storedNames")
  void storedStringsStay(Path list) throws IOException {
    Set<String> strings = compiled(list).strings();

    assertThat(entries(list, "string")).filteredOn(string -> !strings.contains(string)).isEmpty();
  }

  /**
   * Records and enums that are written to manifests, files or output. A type may be renamed or get
   * more members, so any type of the listed modules that has all the names counts.
   */
  @ParameterizedTest
  @MethodSource("storedNames")
  void serializedTypesKeepTheirMembers(Path list) throws IOException {
    List<Set<String>> types = compiled(list).memberNames();

    assertThat(entries(list, "members"))
        .filteredOn(
            names -> types.stream().noneMatch(type -> type.containsAll(List.of(names.split(" ")))))
        .isEmpty();
  }

  static List<Path> storedNames() throws IOException {
    try (var lists = Files.list(RELEASED.resolve("stored"))) {
      return lists.sorted().toList();
    }
  }

  private static void collectUsage(String name, CommandLine command, Set<String> usage) {
    usage.add(name);
    command.getCommandSpec().optionsMap().keySet().forEach(flag -> usage.add(name + " " + flag));
    command.getSubcommands().forEach((word, sub) -> collectUsage(name + " " + word, sub, usage));
  }

  private static CompiledNames compiled(Path list) throws IOException {
    return CompiledNames.read(REPOSITORY, entries(list, "module"));
  }

  /** Returns the rest of each line that begins with the keyword. */
  private static List<String> entries(Path list, String keyword) throws IOException {
    return lines(list).stream()
        .filter(line -> line.startsWith(keyword + " "))
        .map(line -> line.substring(keyword.length() + 1))
        .toList();
  }

  private static List<String> lines(Path list) throws IOException {
    List<String> lines =
        Files.readAllLines(list).stream().filter(line -> !line.startsWith("#")).toList();
    assertThat(lines).as("%s", list).isNotEmpty();
    return lines;
  }
}
