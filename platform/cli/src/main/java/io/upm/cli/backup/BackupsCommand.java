package io.upm.cli.backup;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.UnitSet;
import io.upm.cli.status.StatusCommand;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.text.BackupText;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.catalog.CatalogCodec;
import io.upm.operations.catalog.StoredSet;
import io.upm.operations.identity.Namesakes;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm backups}. */
@Command(
    name = "backups",
    description = {
      "Lists the backups in a BackupStore's bucket, also those of sets and clusters that no longer exist. The namespace's snapshots follow."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:the bucket can't be read",
      ExitCodes.HELP_USAGE,
      "3:the store was not found, or has no backups of the named set",
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm backups", "  upm backups shop/demo --store s3 -o json"})
public final class BackupsCommand extends BaseCommand {
  /** The output formats. */
  enum Format {
    TEXT,
    JSON,
    YAML
  }

  /** A set's folder, with its databases if several have had the name. */
  record Listed(
      @JsonUnwrapped StoredSet set,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Namesakes.Summary> databases) {
    static List<Listed> of(List<StoredSet> sets) {
      return sets.stream().map(set -> new Listed(set, Namesakes.of(set).summaries())).toList();
    }
  }

  @Mixin private final Connection connection = new Connection();
  @Mixin private final StoreOptions stores = new StoreOptions();

  @Parameters(
      arity = "0..1",
      paramLabel = "[NAMESPACE/]SET",
      description =
          "Lists only the backups of this set. Default: all sets of all namespaces in the bucket.")
  private String selector = "";

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), json or yaml.")
  private Format output = Format.TEXT;

  @Override
  public Integer call() {
    try (KubernetesClient client = connection.open()) {
      String namespace = connection.namespace(client);
      Optional<UnitSet> live = StoreOptions.liveSet(client, namespace, selector);
      List<String> snapshots =
          output == Format.TEXT
              ? BackupText.snapshots(snapshotsIn(new NamespaceReader(client, namespace)))
              : List.of();
      BackupStore store;
      try {
        store = stores.find(client, namespace, live);
      } catch (CliException | ViewException noStore) {
        return printAlone(snapshots, noStore);
      }
      PrintWriter err = spec.commandLine().getErr();
      List<StoredSet> found = stores.read(client, store, selector, err);
      found.forEach(set -> set.skipped().forEach(one -> err.println("upm: " + one.message())));
      err.flush();
      List<StoredSet> sets = found.stream().filter(set -> !set.backups().isEmpty()).toList();
      if (sets.isEmpty() && !selector.isEmpty()) {
        return printAlone(snapshots, noBackups(store, selector));
      }
      PrintWriter out = spec.commandLine().getOut();
      switch (output) {
        case JSON -> out.print(StatusCommand.json(Listed.of(sets)));
        case YAML -> out.print(Serialization.asYaml(Listed.of(sets)));
        case TEXT ->
            (sets.isEmpty()
                    ? List.of("%s has no backups.".formatted(describe(store)))
                    : BackupText.lines(sets))
                .forEach(out::println);
      }
      if (!snapshots.isEmpty()) {
        out.println();
        snapshots.forEach(out::println);
      }
      out.flush();
      return ExitCodes.OK;
    }
  }

  /** Only their Backup objects list them. */
  private List<Backup> snapshotsIn(NamespaceReader cluster) {
    return NamespaceReader.ifReadable(() -> cluster.list(Backup.class, Map.of()))
        .orElse(List.of())
        .stream()
        .filter(backup -> backup.getSpec().takesSnapshot())
        .filter(backup ->
            List.of(
                    "",
                    CatalogCodec.setOf(backup),
                    cluster.namespace() + "/" + CatalogCodec.setOf(backup))
                .contains(selector))
        .toList();
  }

  private int printAlone(List<String> snapshots, RuntimeException withoutSnapshots) {
    if (snapshots.isEmpty()) {
      throw withoutSnapshots;
    }
    snapshots.forEach(spec.commandLine().getOut()::println);
    spec.commandLine().getOut().flush();
    return ExitCodes.OK;
  }

  static CliException noBackups(BackupStore store, String selector) {
    return new CliException(
        ExitCodes.NOT_FOUND,
        "%s has no backups of \"%s\". To list all, run: upm backups --store %s -n %s"
            .formatted(
                describe(store),
                selector,
                store.getMetadata().getName(),
                store.getMetadata().getNamespace()));
  }

  /** An empty view usually has the wrong time, so the message names it. */
  private static String describe(BackupStore store) {
    String time = store.getSpec().asOf();
    return store.getSpec().destination()
        + (time == null ? "" : " as of %s (spec.asOf)".formatted(time));
  }
}
