package io.upm.cli.author;

import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ArchiveText;
import io.upm.host.archive.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm plugin sign}. */
@Command(
    name = "sign",
    description = {
      "Signs a plugin's zip. The signature is written to the zip's path with .sig"
          + " appended, and upm plugin push includes it."
    },
    exitCodeList = {ExitCodes.HELP_OK, "1:the zip or the key is invalid", ExitCodes.HELP_USAGE},
    footer = {
      "  openssl genpkey -algorithm ed25519 -out plugins.key",
      "  upm plugin sign my-engine-1.0.0-plugin.zip --key plugins.key"
    })
public final class PluginSignCommand extends BaseCommand {
  /** The suffix of signature files. */
  static final String SUFFIX = ".sig";

  @Parameters(paramLabel = "FILE", description = "The plugin's zip.")
  private Path file;

  @Option(
      names = "--key",
      required = true,
      paramLabel = "FILE",
      description = "Private key, Ed25519 or P-256, in PEM.")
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
