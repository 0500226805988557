package io.upm.cli.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.ProxySpec;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.FleetOutput;
import io.upm.cli.support.SetSelector;
import io.upm.cli.support.SuggestedCommands;
import io.upm.cli.text.FleetText;
import io.upm.cli.text.StatusText;
import io.upm.cli.text.StatusText.Options;
import io.upm.cli.text.Style;
import io.upm.operations.CloneLookup;
import io.upm.operations.NamespaceReader;
import io.upm.operations.Snapshot;
import io.upm.operations.StatusView;
import io.upm.operations.fleet.FleetMember;
import io.upm.operations.fleet.FleetSelection;
import io.upm.operations.status.ClusterReader;
import io.upm.operations.status.CrashLog;
import io.upm.operations.status.StatusAssembly;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;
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
          + " do about them.",
      "With -A, -l or --type, it shows one row for each selected set, with its first problem."
    },
    exitCodeList = {
      "0:no problems were found",
      "1:there is a problem",
      ExitCodes.HELP_USAGE,
      "3:the UnitSet or topology was not found",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm status demo",
      "  upm status demo --namespace shop --wait 5m",
      "  upm status -A -l tier=prod"
    })
public final class StatusCommand extends BaseCommand {
  /** The output formats. */
  enum Format {
    TEXT,
    WIDE,
    JSON,
    YAML
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the UnitSet or topology." + SetSelector.INSTEAD_OF_NAME)
  private @Nullable String name;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final SetSelector selector = new SetSelector();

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
    if (selector.selectsMany()) {
      selector.requireNoName(name, List.of());
      return showFleet();
    }
    String object = selector.requireName(name, List.of());
    try (KubernetesClient client = connection.openForReading()) {
      String namespace = connection.namespace(client);
      StatusView view =
          view(client, namespace, object, Instant.now())
              .orElseThrow(() ->
                  new CloneLookup(new NamespaceReader(client, namespace))
                      .missingSet("UnitSet or topology", object));
      print(view);
      return succeeds(view) ? ExitCodes.OK : ExitCodes.FAILURE;
    }
  }

  private int showFleet() {
    try (KubernetesClient client = connection.openForReading()) {
      Instant startTime = Instant.now();
      List<StatusView> views =
          selector.list(client, connection).stream()
              .filter(set -> !FleetSelection.isTemporary(set))
              .map(FleetMember::of)
              // Each wait prints its progress, so they take turns.
              .gather(
                  Gatherers.mapConcurrent(
                      timeout == null ? SetSelector.PARALLEL_READS : 1,
                      member -> view(client, member, startTime)))
              .flatMap(Optional::stream)
              .toList();
      print(views);
      return views.stream().allMatch(this::succeeds) ? ExitCodes.OK : ExitCodes.FAILURE;
    }
  }

  private boolean succeeds(StatusView view) {
    return timeout == null ? view.healthy() : view.readyDespiteWarnings();
  }

  private Optional<StatusView> view(
      KubernetesClient client, FleetMember member, Instant startTime) {
    try {
      return view(client, member.namespace(), member.name(), startTime);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCodes.FAILURE, "the command was interrupted");
    }
  }

  private Optional<StatusView> view(
      KubernetesClient client, String namespace, String object, Instant startTime)
      throws InterruptedException {
    Snapshot snapshot = read(client, namespace, object, startTime);
    if (!snapshot.found()) {
      return Optional.empty();
    }
    StatusView view = assemble(client, snapshot);
    if (snapshot.set().filter(set -> set.getSpec().proxy() != null).isPresent()) {
      Snapshot proxy = read(client, namespace, object + ProxySpec.SUFFIX, startTime);
      view = proxy.found() ? view.withProxy(assemble(client, proxy)) : view;
    }
    return Optional.of(view);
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

  private void print(List<StatusView> views) {
    PrintWriter out = spec.commandLine().getOut();
    switch (output) {
      case JSON -> out.print(json(Map.of("items", views)));
      case YAML -> out.print(Serialization.asYaml(Map.of("items", views)));
      case TEXT, WIDE -> {
        var lines = new FleetOutput(spec.commandLine());
        FleetText.status(views, output == Format.WIDE ? Integer.MAX_VALUE : StatusText.WIDTH)
            .forEach(lines::print);
        lines.print(FleetText.statusSummary(views));
      }
    }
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
