package io.upm.cli.command;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.BytesLimitTerminateTimeTailPrettyLoggable;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.Loggable;
import io.fabric8.kubernetes.client.dsl.TimeTailPrettyLoggable;
import io.upm.api.EngineContainer;
import io.upm.api.Unit;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.LogLine;
import io.upm.view.operation.Target;
import io.upm.view.operation.TargetReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code upm logs}. */
@Command(
    name = "logs",
    description = {"Shows the logs of a unit's engine and agent."},
    mixinStandardHelpOptions = true,
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the unit has no Pod, or no previous log",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footerHeading = "%nExample:%n",
    footer = {
      "  upm logs demo-0 --tail 50",
      "  upm logs demo-0 --of agent --since 10m --follow",
      "  upm logs demo-0 --of slow -f",
      "  upm logs demo-0 --previous"
    })
public final class LogsCommand implements Callable<Integer> {
  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Mixin private final Connection connection = new Connection();

  @Parameters(paramLabel = "UNIT", description = "Name of the Unit.")
  @SuppressWarnings("NullAway.Init") // required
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
          "Shows only this many last lines, counted before --of filters them. Default: all.")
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

  @Override
  public Integer call() {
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
      Target target = new TargetReader(client, namespace).find("unit/" + name);
      Unit unit = target.replicasFirst().getFirst();
      Pod pod = target.pod(unit).orElseThrow(() -> noPod());
      String container =
          EngineContainer.of(unit)
              .map(EngineContainer::type)
              .orElseGet(() -> pod.getSpec().getContainers().getFirst().getName());
      requireStarted(pod, container);
      print(client.pods().inNamespace(namespace).withName(name).inContainer(container));
      return ExitCodes.OK;
    }
  }

  private CliException noPod() {
    return new CliException(
        ExitCodes.FAILURE,
        "%s has no Pod. To see why, run: upm status unit/%s".formatted(name, name));
  }

  private void requireStarted(Pod pod, String container) {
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
              .formatted(container, name, pod.getMetadata().getNamespace(), name));
    }
    if (previous && status.map(one -> one.getRestartCount() == 0).orElse(true)) {
      throw new CliException(
          ExitCodes.FAILURE,
          "container \"%s\" of %s was never restarted, so it has no previous log"
              .formatted(container, name));
    }
  }

  private void print(BytesLimitTerminateTimeTailPrettyLoggable log) {
    TimeTailPrettyLoggable whole = previous ? log.terminated() : log;
    var recent = since == null ? whole : whole.sinceSeconds((int) Math.max(1, since.toSeconds()));
    Loggable shown = tail == null ? recent : recent.tailingLines(tail);
    try {
      if (follow) {
        try (LogWatch watch = shown.watchLog();
            InputStream lines = watch.getOutput()) {
          copy(new InputStreamReader(lines, StandardCharsets.UTF_8));
        }
      } else {
        try (Reader lines = shown.getLogReader()) {
          if (copy(lines) == 0 && !selector.equals(LogLine.ALL)) {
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

  private long copy(Reader reader) throws IOException {
    long copied = 0;
    PrintWriter out = spec.commandLine().getOut();
    var lines = new BufferedReader(reader);
    Predicate<LogLine> shown = LogLine.filter(selector);
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      LogLine read = LogLine.of(line);
      if (shown.test(read)) {
        out.println(read.text());
        out.flush();
        copied++;
      }
    }
    return copied;
  }
}
