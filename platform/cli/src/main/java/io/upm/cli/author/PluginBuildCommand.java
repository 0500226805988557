package io.upm.cli.author;

import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ArchiveText;
import io.upm.host.archive.PluginArchive;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm plugin build}. */
@Command(
    name = "build",
    description = {
      "Builds a plugin project with Maven, runs the TCK, and checks the zip as"
          + " the runtime would."
    },
    exitCodeList = {
      "0:the zip was built and is valid",
      "1:the build failed, or the zip is invalid",
      ExitCodes.HELP_USAGE
    },
    footer = {"  upm plugin build", "  upm plugin build my-engine --offline"})
public final class PluginBuildCommand extends BaseCommand {

  @Parameters(
      arity = "0..1",
      paramLabel = "DIRECTORY",
      defaultValue = ".",
      description = "The project directory. Default: the current directory.")
  private Path directory;

  @Mixin private final MavenOptions maven = new MavenOptions();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path zip = new PluginProject(directory).build(maven.arguments(), spec.commandLine().getErr());
    PluginArchive archive = ArchiveText.read(zip);
    PrintWriter out = spec.commandLine().getOut();
    out.printf("zip       %s%n", zip);
    ArchiveText.lines(archive).forEach(out::println);
    out.flush();
    return ExitCodes.OK;
  }
}
