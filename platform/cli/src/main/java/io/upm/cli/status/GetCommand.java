package io.upm.cli.status;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.ObjectLimits;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.text.ListText;
import io.upm.cli.text.StatusText;
import io.upm.operations.ViewException;
import io.upm.operations.status.ListReader;
import io.upm.operations.status.ListRow;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm get}. */
@Command(
    name = "get",
    description = {"Lists UnitSets, Units and topologies in one table."},
    exitCodeList = {
      ExitCodes.HELP_OK,
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {"  upm get --all-namespaces", "  upm get units demo-0 -o yaml", "  upm get sets -w"})
public final class GetCommand extends BaseCommand {
  /** The output formats. */
  enum Format {
    TEXT,
    WIDE,
    JSON,
    YAML,
    NAME
  }

  /** A watch event. {@code WATCH_CLOSED} makes the command start a new watch. */
  private record Change(@Nullable GenericKubernetesResource object, boolean deleted) {
    static final Change WATCH_CLOSED = new Change(null, false);
  }

  @Mixin private final Connection connection = new Connection();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "WHAT",
      defaultValue = "all",
      description = "all (default), sets, units, topologies, or a kind such as unitset.")
  private String what;

  @Parameters(
      index = "1..*",
      paramLabel = "NAME",
      description = "Lists only the objects with these names.")
  private List<String> names = List.of();

  @Option(
      names = {"-A", "--all-namespaces"},
      description = "Lists objects in all namespaces.")
  private boolean allNamespaces;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "text (default), wide (nothing truncated), json, yaml or name.")
  private Format output = Format.TEXT;

  @Option(
      names = {"-w", "--watch"},
      description = "Prints a line for each change until it is interrupted.")
  private boolean watch;

  @Override
  public Integer call() throws InterruptedException {
    if (watch && (output == Format.JSON || output == Format.YAML)) {
      throw new CliException(
          ExitCodes.USAGE, "--watch works only with the output formats text, wide and name");
    }
    try (KubernetesClient client = connection.openForReading()) {
      Optional<String> namespace =
          allNamespaces ? Optional.empty() : Optional.of(connection.namespace(client));
      var reader = new ListReader(client, namespace, what);
      List<GenericKubernetesResource> objects = filterByName(reader.read());
      if (!names.isEmpty() && objects.isEmpty()) {
        throw ViewException.notFound("object", String.join(", ", names), namespace.orElse("any"));
      }
      objects.forEach(this::warnIfUnreadable);
      print(objects, namespace);
      if (watch) {
        watchChanges(reader);
      }
      return ExitCodes.OK;
    }
  }

  private List<GenericKubernetesResource> filterByName(List<GenericKubernetesResource> objects) {
    return objects.stream()
        .filter(object -> names.isEmpty() || names.contains(object.getMetadata().getName()))
        .toList();
  }

  private void print(List<GenericKubernetesResource> objects, Optional<String> namespace) {
    PrintWriter out = spec.commandLine().getOut();
    switch (output) {
      case JSON -> out.print(StatusCommand.json(list(objects)));
      case YAML -> out.print(Serialization.asYaml(list(objects)));
      case NAME -> objects.forEach(object -> out.println(ListRow.reference(object)));
      case TEXT, WIDE -> {
        if (objects.isEmpty() && !watch) {
          printNothingFound(namespace);
        } else {
          out.print(ListText.render(rows(objects), allNamespaces, width()));
        }
      }
    }
    out.flush();
  }

  private void warnIfUnreadable(GenericKubernetesResource object) {
    String namespace = Objects.requireNonNullElse(object.getMetadata().getNamespace(), "");
    ObjectLimits.firstExcess(object.getAdditionalProperties())
        .map(excess -> excess.describe(object.getKind(), namespace, object.getMetadata().getName()))
        .ifPresent(cause ->
            spec.commandLine()
                .getErr()
                .println(Printable.line("Warning: " + cause + " Only kubectl shows all of it.")));
    spec.commandLine().getErr().flush();
  }

  private void printNothingFound(Optional<String> namespace) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(
        namespace
            .map(one ->
                ("No objects found in namespace \"%s\". To search all namespaces, add"
                        + " --all-namespaces.")
                    .formatted(one))
            .orElse("No objects found."));
    err.flush();
  }

  private int width() {
    return output == Format.WIDE ? Integer.MAX_VALUE : StatusText.WIDTH;
  }

  private static List<ListRow> rows(List<GenericKubernetesResource> objects) {
    Instant now = Instant.now();
    return objects.stream().map(object -> ListRow.of(object, now)).toList();
  }

  /** Wraps the objects in a List as kubectl does, so that other tools can read the output. */
  static Map<String, Object> list(List<GenericKubernetesResource> objects) {
    var list = new LinkedHashMap<String, Object>();
    list.put("apiVersion", "v1");
    list.put("kind", "List");
    list.put("items", objects);
    return list;
  }

  private void watchChanges(ListReader reader) throws InterruptedException {
    var last = new HashMap<String, ListRow>();
    filterByName(reader.read()).forEach(object -> remember(last, object));
    while (true) {
      var changes = new LinkedBlockingQueue<Change>();
      List<Watch> watches = reader.watch(new QueueingWatcher(changes));
      try {
        printChanges(changes, last);
      } finally {
        watches.forEach(Watch::close);
      }
    }
  }

  private static void remember(Map<String, ListRow> last, GenericKubernetesResource object) {
    last.put(
        Objects.requireNonNullElse(object.getMetadata().getUid(), ""),
        ListRow.of(object, Instant.EPOCH));
  }

  /** Prints changes until the watch closes. */
  private void printChanges(BlockingQueue<Change> changes, Map<String, ListRow> last)
      throws InterruptedException {
    PrintWriter out = spec.commandLine().getOut();
    for (Change change = changes.take(); change.object() != null; change = changes.take()) {
      GenericKubernetesResource object = change.object();
      ListRow known = last.get(object.getMetadata().getUid());
      ListRow row = ListRow.of(object, Instant.EPOCH);
      boolean changed = change.deleted() || !row.equals(known);
      if (!filterByName(List.of(object)).isEmpty() && changed) {
        remember(last, object);
        out.println(line(object, change.deleted()));
        out.flush();
      }
    }
    throw new CliException(
        ExitCodes.NO_CLUSTER, "the cluster ended the watch. To continue, run the command again.");
  }

  private String line(GenericKubernetesResource object, boolean deleted) {
    if (output == Format.NAME) {
      return ListRow.reference(object) + (deleted ? " deleted" : "");
    }
    String line =
        ListText.render(rows(List.of(object)), allNamespaces, width()).lines().toList().getLast();
    return line + (deleted ? "  deleted" : "");
  }

  /** Puts watch events into a queue. */
  private record QueueingWatcher(BlockingQueue<Change> changes)
      implements Watcher<GenericKubernetesResource> {
    @Override
    public void eventReceived(Action action, GenericKubernetesResource object) {
      if (action == Action.ADDED || action == Action.MODIFIED || action == Action.DELETED) {
        changes.add(new Change(object, action == Action.DELETED));
      }
    }

    @Override
    public void onClose() {
      changes.add(Change.WATCH_CLOSED);
    }

    @Override
    public void onClose(WatcherException cause) {
      changes.add(Change.WATCH_CLOSED);
    }
  }
}
