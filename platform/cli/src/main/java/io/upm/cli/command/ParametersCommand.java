package io.upm.cli.command;

import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.ManualText;
import io.upm.runtime.engine.EngineManual;
import java.io.PrintWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code upm parameters}. */
@Command(
    name = "parameters",
    description = {
      "Lists the engine's parameters for spec.parameters: allowed values, default, and whether a"
          + " change needs a restart. Describes the cluster's plugin, or this machine's without a cluster."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the engine version is not supported",
      ExitCodes.HELP_USAGE,
      "3:no plugin was found for that type"
    },
    footer = {"  upm parameters my-engine", "  upm parameters my-engine 1.2 | grep connections"})
public final class ParametersCommand extends BaseCommand {

  @Parameters(index = "0", paramLabel = "TYPE", description = "The engine, as in spec.type.")
  private String type;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VERSION",
      description =
          "Engine version or release series, as in spec.version. Default: the newest" + " series.")
  private @Nullable String version;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final LocalPlugins plugins = new LocalPlugins();

  @Override
  public Integer call() {
    EngineManual manual =
        ClusterEngines.manual(connection, spec, type)
            .or(() -> plugins.ask(type, EngineManual::of))
            .orElseThrow(() -> plugins.notFound(type));
    PrintWriter out = spec.commandLine().getOut();
    lines(manual, version).forEach(out::println);
    out.flush();
    return ExitCodes.OK;
  }

  static List<String> lines(EngineManual manual, @Nullable String version) {
    return ManualText.of(manual, version).parameters().lines(Integer.MAX_VALUE);
  }
}
