package io.upm.cli.change;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.DefaultsAdoption;
import io.upm.api.DefaultsStatus;
import io.upm.api.UnitSet;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Confirmation;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.Printable;
import io.upm.cli.support.SetSelector;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.advice.PendingDefaults;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.planner.DefaultsPlanner;
import io.upm.operations.planner.OperationPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm adopt-defaults}. */
@Command(
    name = "adopt-defaults",
    description = {
      "Gives older UnitSets and their proxies the defaults of new ones. It shows what changes and which connected clients are affected, asks, and waits until that is in effect. It says so if a default needs a restart or an outage."
    },
    exitCodeList = {
      ExitCodes.HELP_OK,
      "1:declined, refused, or not finished within --timeout",
      ExitCodes.HELP_USAGE,
      ExitCodes.HELP_NOT_FOUND,
      ExitCodes.HELP_NO_CLUSTER
    },
    footer = {
      "  upm adopt-defaults demo",
      "  upm adopt-defaults -A --dry-run",
      "  upm adopt-defaults -l stage=test RequireTls --yes"
    })
public final class AdoptDefaultsCommand extends BaseCommand {
  private static final int PARALLEL_REVIEWS = 8;

  @Mixin private final Connection connection = new Connection();
  @Mixin private final WaitOptions waiting = new WaitOptions();
  @Mixin private final Confirmation confirmation = new Confirmation();
  @Mixin private final SetSelector selector = new SetSelector();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of the UnitSet." + SetSelector.INSTEAD_OF_NAME)
  private @Nullable String first;

  @Parameters(
      index = "1..*",
      paramLabel = "DEFAULT",
      description = "The defaults to adopt. Default: all that upm status lists.")
  private List<String> others = List.of();

  @Option(names = "--dry-run", description = "Shows the plan, and changes nothing.")
  private boolean dryRun;

  @Override
  public Integer call() throws InterruptedException {
    if (first == null && !selectsMany()) {
      throw new CliException(ExitCodes.USAGE, "name a UnitSet, or select several with -A or -l");
    }
    try (KubernetesClient client = connection.open()) {
      List<DefaultsPlanner> databases = selectsMany() ? select(client) : List.of(named(client));
      List<DatabaseAdoption> adoptions = adoptions(client, databases);
      if (adoptions.isEmpty()) {
        print(
            selectsMany()
                ? "None of the %d selected UnitSets has a default to adopt."
                    .formatted(databases.size())
                : first + " has no default to adopt.");
        printPendingSteps(databases, List.of());
        return ExitCodes.OK;
      }
      Map<DatabaseAdoption, OperationPlan> plans = review(adoptions);
      int exitCode = ExitCodes.OK;
      if (!dryRun) {
        confirmation.requireYes("Go ahead?");
        exitCode = carryOut(plans);
      }
      printPendingSteps(databases, dryRun ? List.of() : adoptions);
      return exitCode;
    }
  }

  /**
   * A restart is the user's decision. The sets are read again, because an adoption may have
   * replaced their Pods.
   */
  private void printPendingSteps(List<DefaultsPlanner> databases, List<DatabaseAdoption> done) {
    for (DefaultsPlanner planner : databases) {
      boolean changed = done.stream().map(DatabaseAdoption::planner).anyMatch(planner::equals);
      planner.sets().stream()
          .filter(set -> changed || !DefaultsAdoption.pending(set).isEmpty())
          .flatMap(
              set -> planner.cluster().find(UnitSet.class, set.getMetadata().getName()).stream())
          .flatMap(set -> new PendingDefaults(set).advice().stream())
          .forEach(this::print);
    }
  }

  private boolean selectsMany() {
    return selector.selectsMany();
  }

  private DefaultsPlanner named(KubernetesClient client) {
    SetChange change = changeIn(client, connection.namespace(client));
    return DefaultsPlanner.of(change.runner().cluster(), change.read(String.valueOf(first)));
  }

  private List<DefaultsPlanner> select(KubernetesClient client) {
    // A proxy adopts its defaults with its database.
    return selector.list(client, connection).stream()
        .filter(set -> SetEdit.databaseOf(set).isEmpty())
        .map(set ->
            DefaultsPlanner.of(new NamespaceReader(client, set.getMetadata().getNamespace()), set))
        .toList();
  }

  private List<DatabaseAdoption> adoptions(KubernetesClient client, List<DefaultsPlanner> all) {
    var words = new ArrayList<>(others);
    if (selectsMany() && first != null) {
      words.add(first);
    }
    Set<String> selected = DefaultsAdoption.parse(String.join(",", words));
    requireKnown(selected, all);
    var adoptions = new ArrayList<DatabaseAdoption>();
    for (DefaultsPlanner planner : all) {
      Set<String> names = selected.isEmpty() ? planner.lacking() : planner.adoptable();
      names.removeIf(name -> !selected.isEmpty() && !selected.contains(name));

      if (!names.isEmpty()) {
        adoptions.add(
            new DatabaseAdoption(planner, changeIn(client, planner.cluster().namespace()), names));
      }
    }
    return adoptions;
  }

  /** A name that is adopted already is no mistake, so that a script can be run again. */
  private static void requireKnown(Set<String> selected, List<DefaultsPlanner> all) {
    Set<String> lacking = DefaultsAdoption.parse("");
    Set<String> adopted = DefaultsAdoption.parse("");
    for (DefaultsPlanner planner : all) {
      lacking.addAll(planner.adoptable());
      planner
          .sets()
          .forEach(set -> {
            adopted.addAll(DefaultsAdoption.requested(set));
            adopted.addAll(DefaultsAdoption.pending(set));
            adopted.addAll(set.recordedDefaults().orElse(DefaultsStatus.NONE).safety());
          });
    }
    for (String name : selected) {
      if (!lacking.contains(name) && !adopted.contains(name)) {
        throw new ViewException(
            ViewException.Kind.INVALID,
            "no selected UnitSet lacks a default \"%s\". %s"
                .formatted(
                    name,
                    lacking.isEmpty()
                        ? "They have all defaults."
                        : "Use any of: " + String.join(", ", lacking)));
      }
    }
  }

  private Map<DatabaseAdoption, OperationPlan> review(List<DatabaseAdoption> adoptions) {
    spec.commandLine().getErr().println("Checking the connected clients ...");
    spec.commandLine().getErr().flush();
    adoptions.stream()
        .gather(Gatherers.mapConcurrent(PARALLEL_REVIEWS, DatabaseAdoption::review))
        .forEachOrdered(lines -> lines.forEach(this::print));
    var plans = new LinkedHashMap<DatabaseAdoption, OperationPlan>();
    for (DatabaseAdoption adoption : adoptions) {
      OperationPlan plan = adoption.plan();
      adoption.change().runner().preview(plan);
      plans.put(adoption, plan);
    }
    return plans;
  }

  /** All sets get their change before the first is awaited, and a failure holds back no other. */
  private int carryOut(Map<DatabaseAdoption, OperationPlan> plans) throws InterruptedException {
    var sent = new ArrayList<DatabaseAdoption>();
    plans.forEach((adoption, plan) -> {
      try {
        plan.writes().forEach(adoption.change().runner()::send);
        sent.add(adoption);
      } catch (KubernetesClientException e) {
        reportFailure(adoption, e);
      }
    });
    int finished = 0;
    for (DatabaseAdoption adoption : sent) {
      try {
        adoption.await();
        finished++;
      } catch (KubernetesClientException | ViewException | CliException e) {
        reportFailure(adoption, e);
      }
    }
    return finished == plans.size() ? ExitCodes.OK : ExitCodes.FAILURE;
  }

  private void reportFailure(DatabaseAdoption adoption, RuntimeException failure) {
    if (!selectsMany()) {
      throw failure;
    }
    var set = adoption.planner().database().getMetadata();
    spec.commandLine()
        .getErr()
        .println(
            Printable.line(
                "error: %s/%s: %s"
                    .formatted(set.getNamespace(), set.getName(), failure.getMessage())));
    spec.commandLine().getErr().flush();
  }

  private SetChange changeIn(KubernetesClient client, String namespace) {
    return new SetChange(client, namespace, spec.commandLine(), waiting);
  }

  private void print(String line) {
    spec.commandLine().getOut().println(line);
    spec.commandLine().getOut().flush();
  }
}
