package io.upm.cli.author;

import io.upm.cli.author.Assembler.Assembled;
import io.upm.cli.command.Planning;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.DockerConfig;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.InputFiles;
import io.upm.cli.support.UserTerminal;
import io.upm.cli.text.ArchiveText;
import io.upm.host.archive.PluginKey;
import io.upm.runtime.plugin.source.PluginSource;
import io.upm.runtime.plugin.source.PluginTrust;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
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
          + " the chart installs exactly these plugins, and applies the file's trust settings."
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
      description =
          "YAML file with id, version and source of each plugin. A bundled one needs only its id.")
  private String file;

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
  private @Nullable String locked;

  @Option(
      names = "--plugins",
      paramLabel = "DIRECTORY",
      defaultValue = "${env:UPM_PLUGIN_DIRECTORY:-" + Planning.PLUGINS + "}",
      description = "Directory with the runtime's bundled plugins. Default: those of this release.")
  private Path plugins;

  @Mixin private final DockerConfig dockerConfig = new DockerConfig();

  @Override
  public Integer call() throws IOException, InterruptedException {
    UserTerminal terminal = UserTerminal.of(spec);
    String text = InputFiles.read("--file", file, terminal);
    Optional<String> previousLock =
        Optional.ofNullable(locked).map(name -> InputFiles.read("--locked", name, terminal));
    try {
      SortedMap<String, String> bundled = bundledVersions();
      Assembler.Result result =
          new Assembler(dockerConfig.read(), Clock.systemUTC(), bundled)
              .assemble(InputFiles.describe(file), text, previousLock, out);
      printResult(result, bundled);
      warnAboutLocalSources(result.file(), bundled.keySet());
      return ExitCodes.OK;
    } catch (Assembler.Failure e) {
      throw new CliException(ExitCodes.FAILURE, String.valueOf(e.getMessage()));
    }
  }

  private SortedMap<String, String> bundledVersions() throws IOException {
    var versions = new TreeMap<String, String>();
    if (Files.isDirectory(plugins)) {
      try (var zips = Files.newDirectoryStream(plugins, "*.zip")) {
        for (Path zip : zips) {
          PluginKey key = ArchiveText.read(zip).key();
          versions.put(key.id(), key.version());
        }
      }
    }
    return versions;
  }

  /** This is no error, because the runtime's image may have the zip at the same path. */
  private void warnAboutLocalSources(AssemblyFile assembly, Set<String> bundled) {
    PrintWriter err = spec.commandLine().getErr();
    for (AssemblyFile.Entry entry : assembly.plugins()) {
      if (assembly.publish().isEmpty() && entry.source() instanceof PluginSource.File local) {
        err.printf(
            "warning: %s is a file on this machine. The runtime can't load plugin %s unless its container has the same path. %s%n",
            local.path(),
            entry.id(),
            bundled.contains(entry.id())
                ? "To use the bundled plugin, give only its id."
                : "Set publish, such as oci://registry.example.com/upm.");
      }
    }
    err.flush();
  }

  private String howToPublish(Assembled plugin, PluginTrust trust) {
    Path zip = out.resolve("plugins", "%s-%s.zip".formatted(plugin.id(), plugin.version()));
    boolean plainHttp =
        trust.unencryptedRegistries().stream()
            .anyMatch(host -> plugin.source().startsWith("oci://" + host + "/"));
    return plugin.source().startsWith("oci://")
        ? "To publish it, run: upm plugin push %s %s%s"
            .formatted(zip, plugin.source(), plainHttp ? " --plain-http" : "")
        : "To publish it, copy %s to %s, with its .sig file if it has one."
            .formatted(zip, plugin.source());
  }

  private void printResult(Assembler.Result result, SortedMap<String, String> bundled) {
    PrintWriter writer = spec.commandLine().getOut();
    var omitted = new TreeMap<>(bundled);
    for (String id : result.file().bundled()) {
      writer.printf("%s %s bundled%n", id, omitted.remove(id));
    }
    for (Assembled one : result.downloaded()) {
      omitted.remove(one.id());
      writer.printf("%s %s %s%n", one.id(), one.version(), one.digest());
      if (result.file().publish().isPresent()) {
        writer.println("  " + howToPublish(one, result.file().trust()));
      }
    }
    if (!omitted.isEmpty()) {
      writer.printf(
          "The lock file turns off these bundled plugins, so their UnitSets would not be managed: %s%n",
          String.join(", ", omitted.keySet()));
    }
    writer.printf(
        "Assembled %d plugins in %s. To install them, add this to the Helm command:"
            + " --set-file lock=%s%n",
        result.file().bundled().size() + result.downloaded().size(),
        out,
        out.resolve(Assembler.LOCK));
    writer.flush();
  }
}
