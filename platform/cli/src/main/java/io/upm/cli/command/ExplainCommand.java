package io.upm.cli.command;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ManualText;
import io.upm.runtime.engine.Engine;
import io.upm.runtime.engine.EngineManual;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.spi.engine.EngineVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm explain}. */
@Command(
    name = "explain",
    description = {
      "Lists an engine's modes, actions and parameters, or describes one of them."
          + " Describes the cluster's plugin, or this machine's without a cluster. -o json and -o yaml include all versions. With -f, it"
          + " is the same as upm plan."
    },
    exitCodeOnInvalidInput = ExitCodes.FAILURE,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:invalid usage, or the engine version is not supported",
      "3:the engine, parameter, action or mode was not found",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm explain my-engine",
      "  upm explain my-engine 1.2 | grep connections",
      "  upm explain my-engine 1.2 max_connections"
    })
public final class ExplainCommand extends BaseCommand {

  @Mixin private final Planning planning = new Planning();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TYPE",
      description = "The engine, as in spec.type.")
  private @Nullable String type;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VERSION",
      description =
          "Engine version or release series, as in spec.version. Default: the newest" + " series.")
  private @Nullable String version;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "NAME",
      description = "A parameter, action or mode. Default: all of them.")
  private @Nullable String name;

  @Override
  public Integer call() throws IOException {
    String engine = type;
    if (engine == null || planning.hasFiles()) {
      return planning.run();
    }
    Path work = Files.createTempDirectory("upm-explain");
    try (var directory = new PluginDirectory(planning.plugins(), work, ImageOverrides.NONE)) {
      Optional<Engine> local = directory.find(engine);
      explain(
          ClusterEngines.manual(planning.connection(), spec, engine)
              .or(() -> local.map(EngineManual::of))
              .orElseThrow(() -> pluginNotFound(engine)),
          local);
      return ExitCodes.OK;
    } finally {
      WorkDirectories.delete(work);
    }
  }

  private void explain(EngineManual manual, Optional<Engine> plugin) {
    String requestedVersion = version;
    String topic = name;
    if (requestedVersion != null && topic == null && isTopicName(manual, requestedVersion)) {
      topic = requestedVersion;
      requestedVersion = null;
    }
    var text = ManualText.of(manual, requestedVersion);
    String effectiveVersion =
        requestedVersion == null ? manual.newestSeries().name() : requestedVersion;
    List<String> lines =
        topic == null ? text.all() : describeTopic(text, topic, effectiveVersion, plugin);
    PrintWriter out = spec.commandLine().getOut();
    switch (planning.output()) {
      case TEXT -> lines.forEach(out::println);
      case JSON -> out.print(StatusCommand.json(manual));
      case YAML -> out.print(Serialization.asYaml(manual));
    }
    out.flush();
  }

  /** A version starts with a digit or is the name of a release series. Anything else is a topic. */
  private static boolean isTopicName(EngineManual manual, String text) {
    return manual.seriesOf(text).isEmpty() && !text.matches("\\d.*");
  }

  private static List<String> describeTopic(
      ManualText text, String topic, String version, Optional<Engine> plugin) {
    return text.describe(topic)
        .orElseThrow(() -> {
          List<String> suggestions = text.suggestions(topic);
          Optional<String> instead =
              plugin.flatMap(local ->
                  Stream.concat(
                          EngineVersion.tryParse(version).stream(), Stream.of(text.firstVersion()))
                      .filter(local.descriptor()::serves)
                      .findFirst()
                      .flatMap(release -> local.insteadOfParameter(topic, release)));
          return new CliException(
              ExitCodes.NOT_FOUND,
              "no parameter, action or mode is named \"%s\" in version %s%s"
                  .formatted(
                      topic,
                      version,
                      instead
                          .map(": "::concat)
                          .orElse(
                              suggestions.isEmpty()
                                  ? ". To list them all, omit NAME"
                                  : ". Did you mean " + String.join(", ", suggestions) + "?")));
        });
  }

  private CliException pluginNotFound(String engine) {
    return new CliException(
        ExitCodes.NOT_FOUND,
        ("no plugin for \"%s\" was found in %s. Set --plugins to the directory with"
                + " the runtime's plugins. To see what a manifest would change, run: upm plan"
                + " -f FILE")
            .formatted(engine, planning.plugins()));
  }
}
