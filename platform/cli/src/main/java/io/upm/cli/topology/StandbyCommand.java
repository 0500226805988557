package io.upm.cli.topology;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.cli.support.BaseCommand;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.RefusalOverride;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.operation.StandbyObservation;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.StandbyControlPlanner;
import io.upm.records.standby.StandbySettings;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code upm standby}. */
@Command(
    name = "standby",
    description =
        "Detaches a standby set for a drill, or holds it at a time. Its source is not changed.",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      StandbyCommand.Detach.class,
      StandbyCommand.Attach.class,
      StandbyCommand.Hold.class,
      StandbyCommand.Advance.class,
      StandbyCommand.Resume.class
    },
    exitCodeListHeading = ExitCodes.HEADING,
    exitCodeList = {ExitCodes.HELP_OK, ExitCodes.HELP_USAGE},
    footerHeading = "%nExample:%n",
    footer = {
      "  upm standby detach demo --context west",
      "  upm standby attach demo --context west"
    })
public final class StandbyCommand {
  private static final String UNTIL = "Time of the last commit to apply, with its zone.";

  /** Plans a change of {@code spec.standbyOf}, sends it, and waits until the units show it. */
  @Command(
      exitCodeList = {
        ExitCodes.HELP_OK,
        "1:not possible in the set's state, not confirmed, or not finished within --timeout",
        ExitCodes.HELP_USAGE,
        ExitCodes.HELP_NOT_FOUND,
        ExitCodes.HELP_NO_CLUSTER
      })
  abstract static class Subcommand extends BaseCommand {
    @Mixin private final Connection connection = new Connection();
    @Mixin private final WaitOptions waiting = new WaitOptions();
    @Mixin final RefusalOverride override = new RefusalOverride();

    @Parameters(paramLabel = "NAME", description = "Name of the standby's UnitSet.")
    String name;

    abstract OperationPlan plan(StandbyControlPlanner planner);

    /** Returns what the command still waits for. */
    abstract Optional<String> awaited(StandbyObservation now, StandbySession session);

    abstract String result(StandbyObservation now);

    void present(PlanRunner runner, OperationPlan plan) {
      runner.present(plan);
    }

    @Override
    public Integer call() throws InterruptedException {
      try (KubernetesClient client = connection.open()) {
        var runner = new PlanRunner(client, connection.namespace(client), spec);
        var session = new StandbySession(runner, name, waiting.timeout());
        StandbyObservation before = session.observe();
        OperationPlan plan = plan(new StandbyControlPlanner(before));
        present(runner, plan);
        plan.writes().forEach(runner::sendNewFields);
        if (!waiting.waits() || before.suspension().isPresent()) {
          runner.print(
              "The change is requested. To check it, run: " + before.role().command("status"));
          return ExitCodes.OK;
        }
        StandbyObservation after =
            session.await(now -> {
              now.requireValidSpec();
              plan.writes().forEach(write -> now.requireNotReverted(write.body()));
              return awaited(now, session);
            });
        runner.print(result(after));
        return ExitCodes.OK;
      }
    }
  }

  @Command(
      name = "detach",
      description =
          "Makes a standby an independent, writable set, as for a drill. Its source keeps running, but loses this standby's protection meanwhile.",
      footer = {
        "  upm standby detach demo",
        "  upm standby detach demo --until 2026-11-22T14:03:59Z"
      })
  static final class Detach extends Subcommand {
    @Option(
        names = "--until",
        paramLabel = "TIME",
        description = UNTIL + " Default: all that are due.")
    private @Nullable String until;

    @Override
    OperationPlan plan(StandbyControlPlanner planner) {
      return planner.detach(Optional.ofNullable(until).map(StandbyCommand::parseUntil));
    }

    @Override
    void present(PlanRunner runner, OperationPlan plan) {
      runner.confirm("Detach %s?".formatted(name), plan);
    }

    @Override
    Optional<String> awaited(StandbyObservation now, StandbySession session) {
      return now.role().isDetached() ? session.awaitedPrimary(now) : Optional.of(now.message());
    }

    @Override
    String result(StandbyObservation now) {
      return "%s is detached, and accepts writes. %s".formatted(name, now.roleMessage());
    }
  }

  @Command(
      name = "attach",
      description =
          "Makes a detached set a standby again, without a hold. It is reseeded, and its data is set aside on its volumes.",
      footer = "  upm standby attach demo")
  static final class Attach extends Subcommand {
    @Override
    OperationPlan plan(StandbyControlPlanner planner) {
      return planner.attach();
    }

    @Override
    void present(PlanRunner runner, OperationPlan plan) {
      runner.confirm("Set the data of %s aside, and reseed it?".formatted(name), plan);
    }

    @Override
    Optional<String> awaited(StandbyObservation now, StandbySession session) {
      return now.awaitedFollowing();
    }

    @Override
    String result(StandbyObservation now) {
      return "%s is a standby of %s.".formatted(name, now.source())
          + describeData(now)
          + " To see its lag while it catches up, run: "
          + now.role().command("topology");
    }
  }

  @Command(
      name = "hold",
      description = "Stops a standby from applying further commits. It keeps serving reads.",
      footer = "  upm standby hold demo")
  static final class Hold extends Subcommand {
    @Override
    OperationPlan plan(StandbyControlPlanner planner) {
      return planner.hold();
    }

    @Override
    Optional<String> awaited(StandbyObservation now, StandbySession session) {
      return now.awaitedStop(StandbySettings.HOLD);
    }

    @Override
    String result(StandbyObservation now) {
      return name + " is held." + describeData(now);
    }
  }

  @Command(
      name = "advance",
      description = "Applies the source's commits up to a time, and holds the standby there.",
      footer = "  upm standby advance demo --until \"2026-11-22 15:03:59 Europe/Berlin\"")
  static final class Advance extends Subcommand {
    @Option(names = "--until", required = true, paramLabel = "TIME", description = UNTIL)
    private String until = "";

    @Override
    OperationPlan plan(StandbyControlPlanner planner) {
      return planner.advance(parseUntil(until));
    }

    @Override
    Optional<String> awaited(StandbyObservation now, StandbySession session) {
      return now.awaitedStop(parseUntil(until));
    }

    @Override
    String result(StandbyObservation now) {
      return "%s is held at %s. To follow its source again, run: %s"
          .formatted(name, parseUntil(until), now.role().command("standby resume"));
    }
  }

  @Command(
      name = "resume",
      description = "Lets a held standby apply its source's commits again. It keeps its delay.",
      footer = "  upm standby resume demo")
  static final class Resume extends Subcommand {
    @Override
    OperationPlan plan(StandbyControlPlanner planner) {
      return planner.resume();
    }

    @Override
    Optional<String> awaited(StandbyObservation now, StandbySession session) {
      return now.awaitedEcho(Optional.empty()).or(now::awaitedFollowing);
    }

    @Override
    String result(StandbyObservation now) {
      return "%s follows %s.".formatted(name, now.source());
    }
  }

  static Instant parseUntil(String text) {
    return StandbyControlPlanner.parseUntil(text, Instant.now());
  }

  private static String describeData(StandbyObservation now) {
    return now.dataUntil()
        .map(" It has its source's commits up to at least %s."::formatted)
        .orElse("");
  }
}
