package io.upm.cli.topology;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.BackupStore;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.operations.ViewException;
import io.upm.operations.operation.StandbyObservation;
import io.upm.operations.operation.StandbySwitchover;
import io.upm.operations.operation.TopologyFinder.Found;
import io.upm.operations.planner.ForcedPromotionPlanner;
import io.upm.operations.planner.OperationPlan;
import io.upm.operations.planner.StandbyPlanner;
import io.upm.operations.planner.TopologyPlanner;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Makes a standby in another cluster the primary. */
record StandbyChange(CommandLine command, Connection connection, WaitOptions waiting, String name) {
  private record Side(PlanRunner runner, String name) {
    UnitSet read() {
      return runner.cluster().require(UnitSet.class, name);
    }

    String namespace() {
      return runner.cluster().namespace();
    }

    /** The role tells apart two sets of the same namespace and name. */
    StandbyPlanner.Side as(String role) {
      UnitSet set = read();
      String label = "%s/%s (the %s)".formatted(namespace(), name, role);
      return Optional.ofNullable(set.getSpec().backup())
          .flatMap(backup -> runner.cluster().find(BackupStore.class, backup.store()))
          .map(store -> new StandbyPlanner.Side(runner.cluster(), set, store.getSpec(), label))
          .orElseThrow(() ->
              new CliException(
                  ExitCodes.FAILURE,
                  label
                      + " has no BackupStore in spec.backup, so it neither is nor has a standby."));
    }
  }

  private Side side(KubernetesClient client, String namespace, String set) {
    return new Side(new PlanRunner(client, namespace, command.getCommandSpec()), set);
  }

  int switchOver(StandbyOptions to) throws InterruptedException {
    try (KubernetesClient here = connection.open();
        KubernetesClient there = connection.toOther(to.kubeconfig, to.context).open()) {
      var source = side(here, connection.namespace(here), name);
      var standby =
          side(
              there,
              Objects.requireNonNullElse(to.namespace, source.namespace()),
              Objects.requireNonNullElse(to.name, name));
      var planner = new StandbyPlanner(source.as("source"), standby.as("target"));
      StandbySwitchover request = planner.switchover();
      OperationPlan demotion = planner.demotion(Optional.ofNullable(to.address));
      OperationPlan promotion = planner.promotion();
      source.runner().present(planner.check(), demotion, promotion);
      // This patch goes first, because admission may refuse its address.
      demotion.writes().forEach(source.runner()::send);
      promotion.writes().forEach(standby.runner()::send);
      standby
          .runner()
          .print(
              "Switching over from %s to %s."
                  .formatted(request.sourceFolder(), request.standbyFolder()));
      return await(
          () ->
              new StandbySwitchover(
                      source.read(),
                      request.sourceFolder(),
                      standby.read(),
                      request.standbyFolder())
                  .awaited(),
          standby);
    }
  }

  int promote(boolean acceptsDataLoss, Optional<Instant> until) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var standby = side(client, connection.namespace(client), name);
      PlanRunner runner = standby.runner();
      StandbySession session = sessionOf(standby);
      Found topology = session.finder().findByName(name);
      if (runner.cluster().find(UnitSet.class, name).isEmpty()) {
        throw new CliException(
            ExitCodes.USAGE,
            "To promote a unit of %s, add --to UNIT.".formatted(topology.displayName()));
      }
      var planner = new ForcedPromotionPlanner(session.observe(), until);
      OperationPlan promotion = planner.promotion();
      new TopologyPlanner(topology.kind(), session.finder().progress(topology)).requireNotPaused();
      OperationPlan limit = planner.limit();
      planner.summary().ifPresent(runner::print);
      runner.preview(promotion, limit);
      if (!acceptsDataLoss) {
        throw new CliException(
            ExitCodes.FAILURE,
            planner.resumesWithOwnData()
                ? "Nothing was changed. To resume %s and fence the other set, add --accept-data-loss."
                    .formatted(name)
                : "A promotion without the source loses the commits that the source has not archived. If the source is lost, add --accept-data-loss. Otherwise use upm switchover with --to-context.");
      }
      runner.confirm(
          "Promote %s, and fence %s?".formatted(name, planner.standby().source()), promotion);
      limit.writes().forEach(runner::sendNewFields);
      if (planner.needsEcho()) {
        awaitLimit(session, planner);
      }
      promotion.writes().forEach(runner::send);
      return await(
          () -> {
            StandbyObservation now = session.observe();
            now.requirePromotionRequested();
            return session.awaitedPrimary(now);
          },
          standby);
    }
  }

  /**
   * An agent that gets the promotion first would stop at another commit, so this waits even with
   * {@code --wait=false}.
   */
  private void awaitLimit(StandbySession session, ForcedPromotionPlanner planner)
      throws InterruptedException {
    try {
      session.await(now -> now.awaitedEcho(planner.effectiveUntil()));
    } catch (ViewException refusal) {
      if (refusal.kind() != ViewException.Kind.REFUSED) {
        throw refusal;
      }
      session.runner().send(planner.limitReversal().orElseThrow(() -> refusal));
      throw new CliException(
          ExitCodes.FAILURE,
          "%s already has commits after %s, so nothing was changed. Choose a later time, or omit --until."
              .formatted(name, planner.effectiveUntil().orElseThrow()));
    } catch (CliException timeout) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%s was not promoted, because its units have not confirmed spec.standbyOf within --timeout. Repeat the command, or see: %s"
              .formatted(name, session.observe().role().command("status")));
    }
  }

  private StandbySession sessionOf(Side side) {
    return new StandbySession(side.runner(), side.name(), waiting.timeout());
  }

  private int await(Supplier<Optional<String>> awaited, Side primary) throws InterruptedException {
    if (waiting.waits()) {
      sessionOf(primary).poll(awaited, Function.identity());
      String role =
          StandbySwitchover.conditionOf(primary.read()).map(Condition::getMessage).orElse("");
      primary
          .runner()
          .print("%s/%s accepts writes. %s".formatted(primary.namespace(), primary.name(), role));
    }
    return ExitCodes.OK;
  }
}
