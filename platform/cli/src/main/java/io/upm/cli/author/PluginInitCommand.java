package io.upm.cli.author;

import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import javax.lang.model.SourceVersion;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm plugin init}. */
@Command(
    name = "init",
    description = {
      "Creates a new plugin project with a small example engine that builds,"
          + " passes the TCK and runs unchanged. This is the same as the Maven"
          + " archetype io.upm:upm-archetype."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the directory is not writable or not empty",
      ExitCodes.HELP_USAGE
    },
    footer = {"  upm plugin init my-engine", "  upm plugin init my-engine --group org.example"})
public final class PluginInitCommand extends BaseCommand {
  private static final String NAME = "[a-z][a-z0-9-]{0,30}";

  @Parameters(
      paramLabel = "PLUGIN",
      description = "The plugin's id, which is also the name of its engine in spec.type.")
  private String id;

  @Option(
      names = "--directory",
      paramLabel = "DIRECTORY",
      description = "Directory of the project. Default: the plugin's id.")
  private @Nullable Path directory;

  @Option(
      names = "--group",
      paramLabel = "GROUP",
      defaultValue = "com.example",
      description = "Maven group id. Default: ${DEFAULT-VALUE}.")
  private String group;

  @Option(
      names = "--package",
      paramLabel = "PACKAGE",
      description = "Java package. Default: the group and the plugin's id.")
  private @Nullable String javaPackage;

  @Override
  public Integer call() {
    Path project = Optional.ofNullable(directory).orElse(Path.of(id));
    String packageName = Optional.ofNullable(javaPackage).orElse(group + "." + id.replace("-", ""));
    check(packageName);
    try {
      Files.createDirectories(project);
      try (var present = Files.list(project)) {
        if (present.findAny().isPresent()) {
          throw new CliException(
              ExitCodes.FAILURE, "%s is not empty; nothing was written".formatted(project));
        }
      }
      new PluginTemplate(id, group, packageName).write(project);
    } catch (IOException e) {
      throw new CliException(ExitCodes.FAILURE, "%s can't be written to: %s".formatted(project, e));
    }
    PrintWriter out = spec.commandLine().getOut();
    out.printf("Created plugin %s in %s. Next, run: upm plugin build %s%n", id, project, project);
    out.flush();
    return ExitCodes.OK;
  }

  private void check(String packageName) {
    if (!id.matches(NAME)) {
      throw new CliException(
          ExitCodes.USAGE,
          ("PLUGIN: \"%s\" must be a lower-case letter followed by up to 30 letters,"
                  + " digits and dashes")
              .formatted(id));
    }
    if (!SourceVersion.isName(group)) {
      throw new CliException(
          ExitCodes.USAGE,
          "--group: \"%s\" is not a valid group id, such as org.example".formatted(group));
    }
    if (!SourceVersion.isName(packageName)) {
      throw new CliException(
          ExitCodes.USAGE,
          "--package: \"%s\" is not a valid package name, such as org.example.engine"
              .formatted(packageName));
    }
  }
}
