package io.upm.cli.author;

import io.upm.cli.author.Assembler.Assembled;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm assemble}. */
@Command(
    name = "assemble",
    description = {
      "Downloads the plugins that a file lists into a directory: upm.lock with"
          + " their digests, plugins/ with their zips, and oci/, which registry tools"
          + " can copy to a registry. The output is reproducible. With the lock file,"
          + " the chart installs exactly these plugins."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:a plugin can't be downloaded, or doesn't match the request",
      ExitCodes.HELP_USAGE
    },
    footer = {
      "  upm assemble -f upm.yaml",
      "  upm assemble -f upm.yaml --locked upm.lock --out assembly"
    })
public final class AssembleCommand extends BaseCommand {

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "FILE",
      description = "YAML file with id, version and source of each plugin.")
  private Path file;

  @Option(
      names = "--out",
      paramLabel = "FOLDER",
      defaultValue = "assembly",
      description = "Output directory. A previous assembly there is replaced. Default: assembly.")
  private Path out;

  @Option(
      names = "--locked",
      paramLabel = "LOCK",
      description = "An existing lock file. Plugins whose digest isn't in it are rejected.")
  private @Nullable Path locked;

  @Mixin private final DockerConfig dockerConfig = new DockerConfig();

  @Override
  public Integer call() throws InterruptedException {
    Optional<String> previousLock = Optional.ofNullable(locked).map(AssembleCommand::read);
    try {
      List<Assembled> assembled =
          new Assembler(dockerConfig.read(), Clock.systemUTC())
              .assemble(read(file), previousLock, out);
      printResult(assembled);
      return ExitCodes.OK;
    } catch (Assembler.Failure e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    }
  }

  private void printResult(List<Assembled> assembled) {
    PrintWriter writer = spec.commandLine().getOut();
    for (Assembled one : assembled) {
      writer.printf("%s %s %s%n", one.id(), one.version(), one.digest());
    }
    writer.printf(
        "Assembled %d plugins in %s. To install them, add this to the Helm command:"
            + " --set-file lock=%s%n",
        assembled.size(), out, out.resolve(Assembler.LOCK));
    writer.flush();
  }

  private static String read(Path from) {
    try {
      return Files.readString(from);
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.USAGE, "%s can't be read: %s".formatted(from, e.getClass().getSimpleName()));
    }
  }
}
