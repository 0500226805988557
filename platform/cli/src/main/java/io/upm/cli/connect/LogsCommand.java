package io.upm.cli.connect;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.BytesLimitTerminateTimeTailPrettyLoggable;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.Loggable;
import io.fabric8.kubernetes.client.dsl.TimeTailPrettyLoggable;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.ViewException;
import io.upm.operations.operation.Target;
import io.upm.operations.operation.TargetReader;
import io.upm.operations.status.LogLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm logs}. */
@Command(
    name = "logs",
    description = {
      "Shows the logs of the engine and the agent, of one unit or of all units of a UnitSet."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the unit has no Pod, or no previous log",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm logs demo --tail 20",
      "  upm logs demo-0 --tail 50",
      "  upm logs demo-0 --of agent --since 10m --follow",
      "  upm logs demo-0 --of slow -f",
      "  upm logs demo-0 --full --tail 50",
      "  upm logs demo-0 --previous"
    })
public final class LogsCommand extends BaseCommand {

  @Mixin private final Connection connection = new Connection();

  @Parameters(
      paramLabel = "NAME",
      description =
          "Name of the Unit or UnitSet. With several units, each line begins with its unit's name.")
  private String name;

  @Option(
      names = "--of",
      paramLabel = "WHOM",
      description = "engine, agent, one of the engine's log files such as slow, or all (default).")
  private String selector = LogLine.ALL;

  @Option(
      names = {"-f", "--follow"},
      description = "Follows the log until it is interrupted.")
  private boolean follow;

  @Option(
      names = "--tail",
      paramLabel = "LINES",
      description =
          "Shows only this many last lines of each unit, counted before --of filters them. Default: all.")
  private @Nullable Integer tail;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Shows only lines newer than this, such as 90s, 5m or 1h.")
  private @Nullable Duration since;

  @Option(
      names = {"-p", "--previous"},
      description = "Shows the log from before the container's last restart.")
  private boolean previous;

  @Option(
      names = "--full",
      description =
          "Shows the end of the engine's own log, with passwords and values. It needs the same permissions as upm connect.")
  private boolean full;

  @Override
  public Integer call() {
    if (full && (follow || previous || since != null || selector.equals(LogLine.AGENT))) {
      throw new CliException(
          ExitCodes.USAGE, "--full can't be used with --follow, --previous, --since or --of agent");
    }
    if (follow && previous) {
      throw new CliException(ExitCodes.USAGE, "--follow and --previous can't be used together");
    }
    if (!selector.matches("[a-z][a-z0-9_-]*")) {
      throw new CliException(
          ExitCodes.USAGE,
          "--of: '%s' is not engine, agent, all or the name of a log file".formatted(selector));
    }
    if (tail != null && tail < 0) {
      throw new CliException(
          ExitCodes.USAGE, "--tail: must be 0 or more, but is %d".formatted(tail));
    }
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      Target target = find(new TargetReader(client, namespace));
      List<Unit> units =
          target.replicasFirst().stream()
              .sorted(Comparator.comparing(UnitLabels::ordinal))
              .toList();
      if (units.size() <= 1) {
        print(client, target, target.preferredUnit(), "");
        return ExitCodes.OK;
      }
      return printAll(client, target, units) ? ExitCodes.OK : ExitCodes.FAILURE;
    }
  }

  /** A bare name selects a Unit first, because earlier versions accepted only those. */
  private Target find(TargetReader reader) {
    if (!name.contains("/")) {
      try {
        return reader.find("unit/" + name);
      } catch (ViewException ignored) {
        // It may be a UnitSet.
      }
    }
    return reader.find(name);
  }

  /** Returns whether any unit has a log. Followed logs are interleaved, and others are not. */
  private boolean printAll(KubernetesClient client, Target target, List<Unit> units) {
    try (ExecutorService executor =
        follow
            ? Executors.newVirtualThreadPerTaskExecutor()
            : Executors.newSingleThreadExecutor()) {
      List<CompletableFuture<Boolean>> printed =
          units.stream()
              .map(unit ->
                  CompletableFuture.supplyAsync(() -> tryPrint(client, target, unit), executor))
              .toList();
      return printed.stream().map(CompletableFuture::join).toList().contains(true);
    }
  }

  private boolean tryPrint(KubernetesClient client, Target target, Unit unit) {
    try {
      print(client, target, unit, "[%s] ".formatted(unit.getMetadata().getName()));
      return true;
    } catch (CliException | KubernetesClientException | UncheckedIOException e) {
      PrintWriter err = spec.commandLine().getErr();
      err.println("upm: " + e.getMessage());
      err.flush();
      return false;
    }
  }

  private void print(KubernetesClient client, Target target, Unit unit, String prefix) {
    String unitName = unit.getMetadata().getName();
    Pod pod =
        target
            .pod(unit)
            .orElseThrow(() ->
                new CliException(
                    ExitCodes.FAILURE,
                    "%s has no Pod. To see why, run: upm status %s -n %s"
                        .formatted(unitName, target.setName(), target.namespace())));
    String container =
        EngineContainer.of(unit)
            .map(EngineContainer::type)
            .orElseGet(() -> pod.getSpec().getContainers().getFirst().getName());
    requireStarted(pod, container);
    if (full) {
      PrintWriter out = spec.commandLine().getOut();
      new FullLog(new PodProcess.Place(client, target.namespace(), unitName, container))
          .read(selector.equals(LogLine.ALL) ? LogLine.ENGINE : selector, Optional.ofNullable(tail))
          .forEach(line -> out.println(prefix + line));
      out.flush();
      return;
    }
    print(
        client.pods().inNamespace(target.namespace()).withName(unitName).inContainer(container),
        prefix);
  }

  private void requireStarted(Pod pod, String container) {
    String podName = pod.getMetadata().getName();
    var statuses =
        pod.getStatus() == null
            ? java.util.List.<io.fabric8.kubernetes.api.model.ContainerStatus>of()
            : pod.getStatus().getContainerStatuses();
    var status = statuses.stream().filter(one -> one.getName().equals(container)).findFirst();
    boolean waiting =
        status.isEmpty()
            || (status.get().getState().getWaiting() != null
                && status.get().getRestartCount() == 0);
    if (waiting && !previous) {
      throw new CliException(
          ExitCodes.FAILURE,
          ("container \"%s\" of %s hasn't started yet. To see why, run: kubectl -n %s"
                  + " describe pod %s")
              .formatted(container, podName, pod.getMetadata().getNamespace(), podName));
    }
    if (previous && status.map(one -> one.getRestartCount() == 0).orElse(true)) {
      throw new CliException(
          ExitCodes.FAILURE,
          "container \"%s\" of %s was never restarted, so it has no previous log"
              .formatted(container, podName));
    }
  }

  private void print(BytesLimitTerminateTimeTailPrettyLoggable log, String prefix) {
    TimeTailPrettyLoggable whole = previous ? log.terminated() : log;
    var recent = since == null ? whole : whole.sinceSeconds((int) Math.max(1, since.toSeconds()));
    Loggable shown = tail == null ? recent : recent.tailingLines(tail);
    try {
      if (follow) {
        try (LogWatch watch = shown.watchLog();
            InputStream lines = watch.getOutput()) {
          copy(new InputStreamReader(lines, StandardCharsets.UTF_8), prefix);
        }
      } else {
        try (Reader lines = shown.getLogReader()) {
          if (copy(lines, prefix) == 0 && !selector.equals(LogLine.ALL)) {
            spec.commandLine()
                .getErr()
                .println("upm: the log has no lines from '%s'".formatted(selector));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the log stream ended unexpectedly", e);
    }
  }

  private long copy(Reader reader, String prefix) throws IOException {
    long copied = 0;
    PrintWriter out = spec.commandLine().getOut();
    var lines = new BufferedReader(reader);
    Predicate<LogLine> shown = LogLine.filter(selector);
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      LogLine read = LogLine.of(line);
      if (shown.test(read)) {
        out.println(prefix + read.text());
        out.flush();
        copied++;
      }
    }
    return copied;
  }
}
