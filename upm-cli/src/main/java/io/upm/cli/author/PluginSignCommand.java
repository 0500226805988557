package io.upm.cli.author;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ArchiveText;
import io.upm.host.archive.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm plugin sign}. */
@Command(
    name = "sign",
    description = {
      "Signs a plugin's zip. The signature is written to the zip's path with .sig"
          + " appended, and upm plugin push includes it."
    },
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {ExitCodes.HELP_OK, "1:the zip or the key is invalid", ExitCodes.HELP_USAGE},
    footerHeading = "%nExample:%n",
    footer = {
      "  openssl genpkey -algorithm ed25519 -out plugins.key",
      "  upm plugin sign my-engine-1.0.0-plugin.zip --key plugins.key"
    })
public final class PluginSignCommand implements Callable<Integer> {
  /** The suffix of signature files. */
  static final String SUFFIX = ".sig";

  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Parameters(paramLabel = "FILE", description = "The plugin's zip.")
  @SuppressWarnings("NullAway.Init") // required
  private Path file;

  @Option(
      names = "--key",
      required = true,
      paramLabel = "FILE",
      description = "Private key, Ed25519 or P-256, in PEM.")
  @SuppressWarnings("NullAway.Init") // required
  private Path key;

  @Override
  public Integer call() throws IOException {
    ArchiveText.read(file);
    Path signature = signatureFile(file);
    Files.writeString(signature, key().sign(file));
    spec.commandLine().getOut().printf("signature %s%n", signature);
    spec.commandLine().getOut().flush();
    return ExitCodes.OK;
  }

  private SigningKey key() {
    try {
      return SigningKey.read(key);
    } catch (IllegalArgumentException e) {
      throw new CliException(ExitCodes.FAILURE, "--key: " + e.getMessage());
    } catch (IOException e) {
      throw new CliException(ExitCodes.FAILURE, "--key: %s can't be read: %s".formatted(key, e));
    }
  }

  static Path signatureFile(Path zip) {
    return zip.resolveSibling(zip.getFileName() + SUFFIX);
  }
}
