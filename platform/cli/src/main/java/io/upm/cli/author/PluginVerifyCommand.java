package io.upm.cli.author;

import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ArchiveText;
import java.io.PrintWriter;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code upm plugin verify}. */
@Command(
    name = "verify",
    description = {
      "Checks a plugin's zip as the runtime would before loading it, and describes it."
    },
    exitCodeList = {"0:the zip is valid", "1:the zip would be rejected", ExitCodes.HELP_USAGE},
    footer = "  upm plugin verify my-engine-1.1.0.zip")
public final class PluginVerifyCommand extends BaseCommand {

  @Parameters(paramLabel = "FILE", description = "The plugin's zip.")
  private Path file;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    ArchiveText.lines(ArchiveText.read(file)).forEach(out::println);
    out.flush();
    return ExitCodes.OK;
  }
}
