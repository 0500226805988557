package io.upm.cli.topology;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.BackupStore;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PlanRunner;
import io.upm.cli.support.WaitOptions;
import io.upm.records.standby.FollowedSource;
import io.upm.view.Fields;
import io.upm.view.operation.Poller;
import io.upm.view.operation.StandbySwitchover;
import io.upm.view.operation.TopologyFinder;
import io.upm.view.operation.TopologyFinder.Found;
import io.upm.view.planner.ObjectWrite;
import io.upm.view.planner.OperationPlan;
import io.upm.view.planner.StandbyPlanner;
import io.upm.view.planner.TopologyPlanner;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Makes a standby in another cluster the primary. */
record StandbyChange(CommandLine command, Connection connection, WaitOptions waiting, String name) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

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

  int promote(boolean acceptsDataLoss) throws InterruptedException {
    try (KubernetesClient client = connection.open()) {
      var standby = side(client, connection.namespace(client), name);
      var finder = new TopologyFinder(client, standby.namespace());
      Found topology = finder.findByName(name);
      if (!isStandby(topology)) {
        throw new CliException(
            ExitCodes.USAGE,
            "%s is not a standby of another set. To promote one of its units, add --to UNIT."
                .formatted(name));
      }
      new TopologyPlanner(topology.kind(), finder.progress(topology)).requireNotPaused();
      JsonNode units =
          client
              .getKubernetesSerialization()
              .convertValue(topology.object(), JsonNode.class)
              .at("/status/topology");
      List<FollowedSource> followed = StandbySwitchover.followedSources(units);
      long epoch =
          followed.stream()
              .map(FollowedSource::epoch)
              .max(Comparator.naturalOrder())
              .orElseThrow(() ->
                  new CliException(
                      ExitCodes.FAILURE,
                      "No unit of %1$s is running. See: upm status %1$s -n %2$s"
                          .formatted(name, standby.namespace())));
      followed.stream()
          .flatMap(unit -> unit.dataUntil().stream())
          .max(Comparator.naturalOrder())
          .ifPresent(time ->
              standby
                  .runner()
                  .print(
                      "%s has its source's commits up to at least %s. A promotion first applies what else the bucket has."
                          .formatted(name, time)));
      if (!acceptsDataLoss) {
        throw new CliException(
            ExitCodes.FAILURE,
            "A promotion without the source loses the commits that the source has not archived. If the source is lost, add --accept-data-loss. Otherwise use upm switchover with --to-context.");
      }
      client
          .resource(topology.object())
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"metadata\":{\"annotations\":{\"%s\":\"%d\"}}}"
                  .formatted(Names.ANNOTATION_PROMOTE_STANDBY, epoch));
      standby.runner().send(ObjectWrite.merge(standby.read(), StandbySwitchover.standbyPatch()));
      return await(() -> awaitedPromotion(standby), standby);
    }
  }

  static boolean isStandby(Found topology) {
    return "standby".equals(Fields.at(topology.object(), "status", "facts", "standby.role"));
  }

  /** After a disaster other units may stay down, so this waits only for the primary. */
  private Optional<String> awaitedPromotion(Side standby) {
    var finder = new TopologyFinder(standby.runner().cluster().client(), standby.namespace());
    Found topology = finder.findByName(name);
    if (isStandby(topology) || StandbySwitchover.isStandby(standby.read())) {
      return Optional.of(Fields.text(Fields.at(topology.object(), "status", "message")));
    }
    var progress =
        finder
            .progress(topology)
            .ofPrimaryChange(Fields.text(Fields.at(topology.object(), "status", "source")));
    return Optional.of(progress.message()).filter(_ -> !progress.done());
  }

  private int await(Supplier<Optional<String>> awaited, Side primary) throws InterruptedException {
    if (!waiting.waits()) {
      return ExitCodes.OK;
    }
    primary
        .runner()
        .await(
            () -> Thread.sleep(POLL_INTERVAL),
            waiting.timeout(),
            "upm status " + primary.name(),
            () -> {
              Optional<String> message = awaited.get();
              return new Poller.Result<>(message, message.isEmpty(), message.orElse(""));
            });
    primary
        .runner()
        .print(
            "%s/%s accepts writes. %s"
                .formatted(
                    primary.namespace(),
                    primary.name(),
                    StandbySwitchover.conditionOf(primary.read())
                        .map(Condition::getMessage)
                        .orElse("")));
    return ExitCodes.OK;
  }
}
