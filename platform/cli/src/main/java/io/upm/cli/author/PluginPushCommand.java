package io.upm.cli.author;

import io.upm.cli.plugin.RegistryTrust;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.DockerConfig;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ArchiveText;
import io.upm.host.archive.PluginArchive;
import io.upm.runtime.plugin.source.PluginPush;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm plugin push}. */
@Command(
    name = "push",
    description = {
      "Pushes a plugin's zip to a registry as an OCI artifact, with its .sig file"
          + " if there is one. This is the same as oras push."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the zip is invalid, or the registry is unreachable or rejected it",
      ExitCodes.HELP_USAGE
    },
    footer =
        "  upm plugin push my-engine-1.0.0-plugin.zip oci://registry.example.com/upm/my-engine")
public final class PluginPushCommand extends BaseCommand {

  @Parameters(index = "0", paramLabel = "FILE", description = "The plugin's zip.")
  private Path file;

  @Parameters(
      index = "1",
      paramLabel = "TARGET",
      description =
          "oci://registry/repository, optionally with a :tag. The default tag is the" + " version.")
  private String target;

  @Mixin private final DockerConfig dockerConfig = new DockerConfig();

  @Mixin private final RegistryTrust trust = new RegistryTrust();

  @Override
  public Integer call() throws InterruptedException {
    PluginArchive archive = ArchiveText.read(file);
    Path signature = PluginSignCommand.signatureFile(file);
    List<Path> files =
        Stream.of(file, signature).filter(one -> one == file || Files.exists(one)).toList();
    try {
      var to =
          new PluginPush.Target(
              target, dockerConfig.read(), trust.plainHttp(), trust.authorities());
      String pushed = PluginPush.push(to, archive.key().version(), files);
      PrintWriter out = spec.commandLine().getOut();
      out.printf("pushed    %s%n", pushed);
      ArchiveText.lines(archive).forEach(out::println);
      out.printf("signed    %s%n", files.size() > 1 ? "yes" : "no");
      out.flush();
      return ExitCodes.OK;
    } catch (IllegalArgumentException e) {
      throw new CliException(
          ExitCodes.USAGE,
          "\"%s\" is not a valid target. Expected: %s".formatted(target, e.getMessage()));
    } catch (IOException e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    }
  }
}
