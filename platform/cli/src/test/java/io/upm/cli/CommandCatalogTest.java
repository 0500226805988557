package io.upm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandCatalogTest {
  @Test
  void theOverviewHasOneShortLineForEachCommand() {
    List<String> lines = ToolRun.of("--help").expect(0).out().lines().toList();

    assertThat(lines).hasSizeLessThan(80).allMatch(line -> line.length() <= 80);
    assertThat(UpmCli.commandLine().getSubcommands().values())
        .allSatisfy(command ->
            assertThat(lines)
                .filteredOn(line -> line.startsWith("  " + command.getCommandName() + " "))
                .hasSize(1));
  }

  @Test
  void nestedCommandsHaveExamplesToo() {
    assertThat(
            withSubcommands(UpmCli.commandLine())
                .filter(one -> !one.getCommandSpec().helpCommand()))
        .allSatisfy(command ->
            assertThat(String.join("\n", command.getCommandSpec().usageMessage().footer()))
                .contains("upm "));
  }

  @ParameterizedTest
  @CsvSource({
    "get sets, get",
    "-n status get, get",
    "--context=a -nb plugin list, plugin",
    "--help, help"
  })
  void buildsOnlyTheChosenCommand(String line, String command) {
    assertThat(CommandCatalog.neededFor(List.of(line.split(" "))))
        .map(CommandCatalog.Entry::name)
        .containsExactly(command);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--help",
        "help",
        "help get",
        "-n a --help",
        "-V",
        "get -V",
        "stauts",
        "-n",
        "-n get",
        "generate-completion",
        "plugin lst"
      })
  void answersAsWithAllCommands(String line, @TempDir Path home) {
    ToolRun all = ToolRun.of(line.split(" "));

    assertThat(new ScriptedUser(home).run(line))
        .isEqualTo(new ScriptedUser.Result(all.code(), all.out(), all.err()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-n shop --context west get",
        "-nshop get --context west",
        "--namespace=shop --context=west standby hold db",
        "-n=shop standby --context west hold db",
        "-n shop --context west connect db -- -n other"
      })
  void connectionOptionsReachTheCommandFromAnyPosition(String line) {
    var parsed =
        UpmCli.commandLine()
            .parseArgs(line.split(" "))
            .asCommandLineList()
            .getLast()
            .getParseResult();

    assertThat(parsed.matchedOptionValue("-n", "")).isEqualTo("shop");
    assertThat(parsed.matchedOptionValue("--context", "")).isEqualTo("west");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-n a version --client -n b",
        "-n a completion",
        "-n a -- version --client",
        "-n a x version --client"
      })
  void aConnectionOptionIsNeverIgnored(String line) {
    ToolRun.of(line.split(" ")).expect(2);
  }

  private static Stream<CommandLine> withSubcommands(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(CommandCatalogTest::withSubcommands));
  }
}
