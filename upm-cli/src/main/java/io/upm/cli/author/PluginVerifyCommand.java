package io.upm.cli.author;

import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ArchiveText;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm plugin verify}. */
@Command(
    name = "verify",
    description = {
      "Checks a plugin's zip as the runtime would before loading it, and describes it."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {"0:the zip is valid", "1:the zip would be rejected", ExitCodes.HELP_USAGE},
    footerHeading = "%nExample:%n",
    footer = "  upm plugin verify my-engine-1.1.0.zip")
public final class PluginVerifyCommand implements Callable<Integer> {
  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The plugin's zip.")
  @SuppressWarnings("NullAway.Init") // required
  private Path file;

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    ArchiveText.lines(ArchiveText.read(file)).forEach(out::println);
    out.flush();
    return ExitCodes.OK;
  }
}
