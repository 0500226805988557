package io.upm.cli.report;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.plan.Redaction;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code upm report}. */
@Command(
    name = "report",
    description = {
      "Writes a zip for support with the objects, events, status, logs, metrics"
          + " and versions of the units and the runtime. Passwords are redacted, and"
          + " Secrets are reduced to their names and keys. Review the zip before you"
          + " share it."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the file can't be written",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm report", "  upm report --all-namespaces --file /tmp/upm.zip"})
public final class ReportCommand extends BaseCommand {
  private static final DateTimeFormatter STAMP =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

  @Mixin private final Connection connection = new Connection();

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Includes all namespaces that have Units.")
  private boolean allNamespaces;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description = "The zip to write, which must not exist yet. Default: upm-report-<time>.zip.")
  private @Nullable Path file;

  @Option(
      names = "--tail",
      paramLabel = "LINES",
      defaultValue = "5000",
      description = "Number of lines from each log. Default: 5000.")
  private int tail;

  @Override
  public Integer call() {
    Path path = file == null ? Path.of("upm-report-" + STAMP.format(Instant.now()) + ".zip") : file;
    try (KubernetesClient client = connection.open()) {
      List<String> namespaces = namespaces(client);
      var collector = new ReportCollector(client, tail);
      var redaction =
          new Redaction(collector.secretValues(withRuntimeNamespaces(client, namespaces)));
      try (var zip = new ReportZip(path, redaction)) {
        collector.collectCluster(zip);
        collector.collectRuntime(zip);
        for (String namespace : namespaces) {
          collector.collectNamespace(zip, namespace);
        }
        zip.put("left-out.txt", String.join("\n", collector.skipped()) + "\n");
      }
      printResult(path, collector.skipped());
      return ExitCodes.OK;
    } catch (FileAlreadyExistsException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%s already exists. Specify another path with --file.".formatted(path));
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE, "%s can't be written: %s".formatted(path, e.getMessage()));
    }
  }

  private List<String> namespaces(KubernetesClient client) {
    if (!allNamespaces) {
      return List.of(connection.namespace(client));
    }
    return client.resources(Unit.class).inAnyNamespace().list().getItems().stream()
        .map(unit -> unit.getMetadata().getNamespace())
        .distinct()
        .sorted()
        .toList();
  }

  /** Adds the runtime's namespaces, because their Secrets may appear in its log. */
  private static List<String> withRuntimeNamespaces(
      KubernetesClient client, List<String> namespaces) {
    var all = new ArrayList<String>(namespaces);
    client
        .pods()
        .inAnyNamespace()
        .withLabel(Names.RUNTIME_LABEL, Names.RUNTIME_NAME)
        .list()
        .getItems()
        .forEach(pod -> all.add(pod.getMetadata().getNamespace()));
    return all.stream().distinct().toList();
  }

  private void printResult(Path path, List<String> skipped) {
    PrintWriter out = spec.commandLine().getOut();
    out.println("written: " + path.toAbsolutePath());
    out.flush();
    if (!skipped.isEmpty()) {
      PrintWriter err = spec.commandLine().getErr();
      err.printf("%d items couldn't be read; left-out.txt in the zip lists them%n", skipped.size());
      err.flush();
    }
  }
}
