package io.upm.cli.topology;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.BackupStore;
import io.upm.api.Names;
import io.upm.api.StandbyOfSpec;
import io.upm.api.UnitSet;
import io.upm.cli.support.CliException;
import io.upm.cli.support.Connection;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.WaitOptions;
import io.upm.view.DurationText;
import io.upm.view.Fields;
import io.upm.view.ViewException;
import io.upm.view.operation.Poller;
import io.upm.view.operation.StandbySwitchover;
import io.upm.view.operation.TopologyFinder;
import io.upm.view.operation.TopologyFinder.Found;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/** Makes a standby in another cluster the primary. */
record StandbyChange(CommandLine command, Connection connection, WaitOptions waiting, String name) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private record Side(KubernetesClient client, String namespace, String name) {
    UnitSet read() {
      return Optional.ofNullable(
              client.resources(UnitSet.class).inNamespace(namespace).withName(name).get())
          .orElseThrow(() -> ViewException.notFound("UnitSet", name, namespace));
    }

    String folder() {
      UnitSet set = read();
      return Optional.ofNullable(set.getSpec().backup())
          .map(backup ->
              client
                  .resources(BackupStore.class)
                  .inNamespace(namespace)
                  .withName(backup.store())
                  .get())
          .map(store -> StandbyOfSpec.folderOf(store.getSpec(), set))
          .orElseThrow(() ->
              new CliException(
                  ExitCodes.FAILURE,
                  "%s/%s has no BackupStore in spec.backup, so it neither is nor has a standby."
                      .formatted(namespace, name)));
    }

    void patch(ObjectNode patch) {
      client
          .resources(UnitSet.class)
          .inNamespace(namespace)
          .withName(name)
          .patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
    }
  }

  int switchOver(StandbyOptions to) throws InterruptedException {
    try (KubernetesClient here = connection.open();
        KubernetesClient there = connection.toOther(to.kubeconfig, to.context).open()) {
      var source = new Side(here, connection.namespace(here), name);
      var standby =
          new Side(
              there,
              Objects.requireNonNullElse(to.namespace, source.namespace()),
              Objects.requireNonNullElse(to.name, name));
      var request =
          new StandbySwitchover(source.read(), source.folder(), standby.read(), standby.folder());
      request
          .obstacle()
          .ifPresent(obstacle -> {
            throw new CliException(ExitCodes.FAILURE, obstacle);
          });
      // This patch goes first, because admission may refuse its address.
      source.patch(request.sourcePatch(Optional.ofNullable(to.address)));
      standby.patch(StandbySwitchover.standbyPatch());
      print(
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
      var standby = new Side(client, connection.namespace(client), name);
      Found topology = new TopologyFinder(client, standby.namespace()).findByName(name);
      if (!isStandby(topology)) {
        throw new CliException(
            ExitCodes.USAGE,
            "%s is not a standby of another set. To promote one of its units, add --to UNIT."
                .formatted(name));
      }
      PrimaryChangeAction.requireNotPaused(topology);
      JsonNode units =
          client
              .getKubernetesSerialization()
              .convertValue(topology.object(), JsonNode.class)
              .at("/status/topology");
      long epoch =
          highest(units, "standbyEpoch")
              .orElseThrow(() ->
                  new CliException(
                      ExitCodes.FAILURE,
                      "No unit of %1$s is running. See: upm status %1$s -n %2$s"
                          .formatted(name, standby.namespace())));
      highest(units, "dataUntil")
          .ifPresent(time ->
              print(
                  "%s has its source's commits up to at least %s. A promotion first applies what else the bucket has."
                      .formatted(name, Instant.ofEpochSecond(time))));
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
      standby.patch(StandbySwitchover.standbyPatch());
      return await(() -> awaitedPromotion(standby), standby);
    }
  }

  static boolean isStandby(Found topology) {
    return "standby".equals(Fields.at(topology.object(), "status", "facts", "standby.role"));
  }

  private static Optional<Long> highest(JsonNode units, String field) {
    return units.findValues(field).stream().map(JsonNode::asLong).max(Comparator.naturalOrder());
  }

  /** After a disaster other units may stay down, so this waits only for the primary. */
  private Optional<String> awaitedPromotion(Side standby) {
    var finder = new TopologyFinder(standby.client(), standby.namespace());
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
    boolean isDone =
        new Poller(() -> Thread.sleep(POLL_INTERVAL), command.getErr())
            .pollUntilDone(
                waiting.timeout(),
                () -> {
                  Optional<String> message = awaited.get();
                  return new Poller.Result<>(message, message.isEmpty(), message.orElse(""));
                })
            .done();
    if (!isDone) {
      throw new CliException(
          ExitCodes.FAILURE,
          "timed out after %s. The operation continues; to check it, run: upm status %s"
              .formatted(DurationText.format(waiting.timeout()), name));
    }
    print(
        "%s/%s accepts writes. %s"
            .formatted(
                primary.namespace(),
                primary.name(),
                StandbySwitchover.conditionOf(primary.read())
                    .map(Condition::getMessage)
                    .orElse("")));
    return ExitCodes.OK;
  }

  private void print(String line) {
    command.getOut().println(line);
    command.getOut().flush();
  }
}
