package io.upm.cli.backup;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.DurationConverter;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.CoverageText;
import io.upm.cli.text.Style;
import io.upm.operations.coverage.CoverageLimits;
import io.upm.operations.coverage.SetCoverage;
import io.upm.operations.status.ListReader;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm coverage}. It lists only the UnitSets, whose status summarizes their backups. */
@Command(
    name = "coverage",
    description = {
      "Lists the backup coverage of the UnitSets in all namespaces, the unprotected first: last backup, last test restore, recovery window, gaps and restore time. With --namespace, it lists only that namespace."
    },
    exitCodeList = {
      "0:each listed set is protected or exempt",
      "1:a set is unprotected, at risk, unknown or unsupported",
      ExitCodes.HELP_USAGE,
      "3:no set matches a name, the namespace or the selector",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm coverage",
      "  upm coverage -l tier=production --max-backup-age 26h --max-test-age 7d",
      "  upm coverage orders -n shop -o json"
    })
public final class CoverageCommand extends BaseCommand {
  /** The output formats. */
  enum Format {
    TEXT,
    JSON,
    YAML
  }

  @Mixin private final Connection connection = new Connection();

  @Parameters(paramLabel = "NAME", description = "Lists only the sets with these names.")
  private List<String> names = List.of();

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Lists all namespaces, even with --namespace. This is the default.")
  private boolean allNamespaces;

  @Option(
      names = {"-l", "--selector"},
      paramLabel = "SELECTOR",
      description = "Lists only the sets with these labels, such as tier=production.")
  private @Nullable String selector;

  @Option(
      names = "--max-backup-age",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description =
          "Requires a backup within this time, such as 12h. Default: each set's schedule, or 26h without one.")
  private @Nullable Duration maxBackupAge;

  @Option(
      names = "--max-test-age",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "Requires a passed test restore within this time, such as 7d.")
  private @Nullable Duration maxTestAge;

  @Option(
      names = "--max-restore-time",
      paramLabel = "DURATION",
      converter = DurationConverter.class,
      description = "Requires a measured restore time of at most this, such as 30m.")
  private @Nullable Duration maxRestoreTime;

  @Option(
      names = "--allow-unsupported",
      description = "Exits with 0 although a set's engine has no backups.")
  private boolean allowUnsupported;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), json or yaml.")
  private Format output = Format.TEXT;

  @Override
  public Integer call() {
    Optional<String> namespace = connection.namedNamespace().filter(_ -> !allNamespaces);
    Optional<String> labels =
        Optional.ofNullable(selector).map(String::strip).filter(text -> !text.isEmpty());
    var limits =
        new CoverageLimits(
            Optional.ofNullable(maxBackupAge),
            Optional.ofNullable(maxTestAge),
            Optional.ofNullable(maxRestoreTime));
    Instant now = Instant.now();
    List<SetCoverage> sets =
        read(namespace, labels).stream()
            .filter(set -> names.isEmpty() || names.contains(set.getMetadata().getName()))
            .map(set -> SetCoverage.of(set, limits, now))
            .sorted(SetCoverage.WORST_FIRST)
            .toList();
    requireMatches(sets, namespace, labels);
    PrintWriter out = spec.commandLine().getOut();
    out.print(
        switch (output) {
          case TEXT -> new CoverageText(sets, Style.detect(), now).render();
          case JSON -> StatusCommand.json(Map.of("items", sets));
          case YAML -> Serialization.asYaml(Map.of("items", sets));
        });
    out.flush();
    return sets.stream().allMatch(this::passes) ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  private boolean passes(SetCoverage set) {
    return switch (set.coverage().state()) {
      case PROTECTED, EXEMPT -> true;
      case UNSUPPORTED -> allowUnsupported;
      case UNPROTECTED, AT_RISK, UNKNOWN -> false;
    };
  }

  private List<GenericKubernetesResource> read(
      Optional<String> namespace, Optional<String> labels) {
    try (KubernetesClient client = connection.openForReading()) {
      return new ListReader(client, namespace, "sets").read(labels);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_BAD_REQUEST && labels.isPresent()) {
        throw new CliException(
            ExitCodes.USAGE,
            "--selector: \"%s\" is not a label selector such as tier=production"
                .formatted(labels.get()));
      }
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN && namespace.isEmpty()) {
        throw new CliException(
            ExitCodes.NO_CLUSTER,
            "you may not list the UnitSets of all namespaces. Choose one with --namespace");
      }
      throw e;
    }
  }

  /** A typo must not pass a script's check. */
  private void requireMatches(
      List<SetCoverage> sets, Optional<String> namespace, Optional<String> labels) {
    Set<String> found = sets.stream().map(SetCoverage::name).collect(Collectors.toSet());
    List<String> missing = names.stream().filter(name -> !found.contains(name)).toList();
    if (!missing.isEmpty() || (sets.isEmpty() && (namespace.isPresent() || labels.isPresent()))) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "there is no UnitSet%s%s in %s"
              .formatted(
                  missing.isEmpty() ? "" : " named " + String.join(" or ", missing),
                  labels.map(" with the labels "::concat).orElse(""),
                  namespace.map("namespace \"%s\""::formatted).orElse("any namespace")));
    }
  }
}
