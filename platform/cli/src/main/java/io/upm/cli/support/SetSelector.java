package io.upm.cli.support;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.operations.NamespaceReader;
import io.upm.operations.fleet.FleetMember;
import io.upm.operations.fleet.FleetSelection;
import io.upm.operations.operation.SetEdit;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options that select several UnitSets instead of one name. */
public final class SetSelector {
  /** The help of a command's name parameter ends with this. */
  public static final String INSTEAD_OF_NAME = " Omit it with -A, -l or --type.";

  /** How many sets a command reads at a time. */
  public static final int PARALLEL_READS = 8;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Selects the UnitSets of all namespaces.")
  private boolean allNamespaces;

  @Option(
      names = {"-l", "--selector"},
      paramLabel = "SELECTOR",
      description = "Selects the UnitSets with these labels, as in kubectl.")
  private @Nullable String labels;

  @Option(
      names = "--type",
      paramLabel = "ENGINE",
      description = "Selects the UnitSets of this engine or edition.")
  private @Nullable String type;

  public boolean selectsMany() {
    return allNamespaces || labels != null || type != null;
  }

  public Optional<String> type() {
    return Optional.ofNullable(type).map(String::strip);
  }

  /**
   * Returns the name of a command without a selector.
   *
   * @param fleetOptions the options that such a command would ignore
   */
  public String requireName(@Nullable String name, List<String> fleetOptions) {
    String label = command.positionalParameters().getFirst().paramLabel();
    if (name == null) {
      throw usage(
          "Missing required parameter: '%s'. To select several sets, use -A, -l or --type."
              .formatted(label));
    }
    if (name.isBlank()) {
      throw usage(label + " must not be empty");
    }
    refuse(fleetOptions, "%s needs -A, -l or --type instead of a name");
    return name;
  }

  /**
   * Checks a command that has a selector.
   *
   * @param singleOptions the options that work only for one set
   */
  public void requireNoName(@Nullable String name, List<String> singleOptions) {
    if (name != null) {
      throw usage("give either the name \"%s\", or -A, -l and --type".formatted(name));
    }
    refuse(singleOptions, "%s works only for one set, and not with -A, -l or --type");
  }

  private void refuse(List<String> options, String message) {
    for (String option : options) {
      if (command.commandLine().getParseResult().hasMatchedOption(option)) {
        throw usage(message.formatted(option));
      }
    }
  }

  /**
   * Lists the selected sets.
   *
   * @throws CliException if labels or a type match nothing, because a typo must not pass
   */
  public List<UnitSet> list(KubernetesClient client, Connection connection) {
    // A script's unset variable must not select everything.
    if ((labels != null && labels.isBlank()) || (type != null && type.isBlank())) {
      throw usage("--selector and --type must not be empty");
    }
    Optional<String> namespace = namespace(client, connection);
    List<UnitSet> labelled = listLabelled(client, namespace);
    List<UnitSet> sets =
        FleetSelection.select(
            labelled,
            type != null && labels != null
                ? list(client, UnitSet.class, namespace, new ListOptionsBuilder())
                : labelled,
            type());
    if (sets.isEmpty() && (labels != null || type != null)) {
      throw new CliException(
          ExitCodes.NOT_FOUND,
          "there is no UnitSet%s%s in %s"
              .formatted(
                  type().map(" of the type "::concat).orElse(""),
                  labels == null ? "" : " with the labels " + labels,
                  namespace.map("namespace \"%s\""::formatted).orElse("any namespace")));
    }
    return sets;
  }

  /** Lists the selected sets for a command that changes them. */
  public FleetSelection select(KubernetesClient client, Connection connection) {
    return new FleetSelection(
        list(client, connection), upgradingOnline(client, namespace(client, connection)));
  }

  /** Selects one set again. The result is empty if it was deleted, replaced or relabelled. */
  public FleetSelection reselect(KubernetesClient client, UnitSet earlier) {
    FleetMember member = FleetMember.of(earlier);
    Optional<String> namespace = Optional.of(member.namespace());
    var labelled =
        new ListOptionsBuilder()
            .withLabelSelector(labels)
            .withFieldSelector("metadata.name=" + new SetEdit(earlier).editedSet());
    boolean matches = !list(client, UnitSet.class, namespace, labelled).isEmpty();
    return new FleetSelection(
        new NamespaceReader(client, member.namespace())
            .find(UnitSet.class, member.name()).stream()
                .filter(set ->
                    matches && set.getMetadata().getUid().equals(earlier.getMetadata().getUid()))
                .toList(),
        upgradingOnline(client, namespace));
  }

  private List<UnitSet> listLabelled(KubernetesClient client, Optional<String> namespace) {
    try {
      return list(
          client, UnitSet.class, namespace, new ListOptionsBuilder().withLabelSelector(labels));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_BAD_REQUEST && labels != null) {
        throw usage(
            "--selector: \"%s\" is not a label selector such as tier=production".formatted(labels));
      }
      throw e;
    }
  }

  private static Set<FleetMember> upgradingOnline(
      KubernetesClient client, Optional<String> namespace) {
    return FleetSelection.upgradingOnline(
        NamespaceReader.ifReadable(
                () -> list(client, Upgrade.class, namespace, new ListOptionsBuilder()))
            .orElse(List.of()),
        list(
            client,
            UnitSet.class,
            namespace,
            new ListOptionsBuilder().withLabelSelector(Names.LABEL_UPGRADE)));
  }

  private static <T extends HasMetadata> List<T> list(
      KubernetesClient client, Class<T> kind, Optional<String> namespace, ListOptionsBuilder how) {
    var all = client.resources(kind);
    return (namespace.isPresent() ? all.inNamespace(namespace.get()) : all.inAnyNamespace())
        .list(how.build())
        .getItems();
  }

  private Optional<String> namespace(KubernetesClient client, Connection connection) {
    return allNamespaces ? Optional.empty() : Optional.of(connection.namespace(client));
  }

  private ParameterException usage(String message) {
    return new ParameterException(command.commandLine(), message);
  }
}
