package io.upm.cli.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.ProxySpec;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.SuggestedCommands;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.StatusText.Options;
import io.upm.cli.text.Style;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.ViewException;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.CrashLog;
import io.upm.operations.status.StatusAssembly;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm status}. */
@Command(
    name = "status",
    description = {
      "Shows a UnitSet or a topology on one screen: units, Services, and problems with what to"
          + " do about them."
    },
    exitCodeList = {
      "0:no problems were found",
      "1:there is a problem",
      ExitCodes.HELP_USAGE,
      "3:the UnitSet or topology was not found",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm status demo", "  upm status demo --namespace shop --wait 5m"})
public final class StatusCommand extends BaseCommand {
  /** The output formats. */
  enum Format {
    TEXT,
    WIDE,
    JSON,
    YAML
  }

  @Parameters(paramLabel = "NAME", description = "Name of the UnitSet or topology.")
  private String name;

  @Mixin private final Connection connection = new Connection();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), wide (nothing truncated), json or yaml.")
  private Format output = Format.TEXT;

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "Waits up to this long (such as 90s or 5m) until it is Ready, and shows progress.")
  private @Nullable Duration timeout;

  @Override
  public Integer call() throws InterruptedException {
    try (KubernetesClient client = connection.openForReading()) {
      String namespace = connection.namespace(client);
      Instant startTime = Instant.now();
      Snapshot snapshot = read(client, namespace, name, startTime);
      if (!snapshot.found()) {
        throw ViewException.notFound("UnitSet or topology", name, namespace);
      }
      StatusView view = assemble(client, snapshot);
      if (snapshot.set().filter(set -> set.getSpec().proxy() != null).isPresent()) {
        Snapshot proxy = read(client, namespace, name + ProxySpec.SUFFIX, startTime);
        view = proxy.found() ? view.withProxy(assemble(client, proxy)) : view;
      }
      print(view);
      boolean success = timeout == null ? view.healthy() : view.readyDespiteWarnings();
      return success ? ExitCodes.OK : ExitCodes.FAILURE;
    }
  }

  /** A database and its proxy share one timeout. */
  private Snapshot read(KubernetesClient client, String namespace, String object, Instant startTime)
      throws InterruptedException {
    var reader = new ClusterReader(client);
    Duration remaining =
        timeout == null ? Duration.ZERO : Duration.between(Instant.now(), startTime.plus(timeout));
    return remaining.isPositive()
        ? new ReadyWait(client, reader, spec.commandLine().getErr())
            .await(namespace, object, remaining)
        : reader.read(namespace, object);
  }

  private static StatusView assemble(KubernetesClient client, Snapshot snapshot) {
    return CrashLog.readingFrom(client).addTo(StatusAssembly.assemble(snapshot), snapshot.units());
  }

  private void print(StatusView view) {
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        switch (output) {
          case JSON -> json(view);
          case YAML -> Serialization.asYaml(view);
          case TEXT, WIDE ->
              SuggestedCommands.inContext(
                  spec.commandLine(),
                  StatusText.render(
                      view, new Options(output == Format.WIDE, Style.detect(), Instant.now())));
        });
    out.flush();
  }

  /** Formats JSON with one field per line, so that people can read it too. */
  public static String json(Object view) {
    try {
      return new JsonMapper().readTree(Serialization.asJson(view)).toPrettyString() + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the status can't be serialized", e);
    }
  }
}
