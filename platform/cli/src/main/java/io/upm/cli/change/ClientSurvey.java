package io.upm.cli.change;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.operations.Fields;
import io.upm.operations.operation.ActionCall;
import io.upm.spi.engine.RevisedDefault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The connected clients that a set's servers report as affected by each default. */
record ClientSurvey(List<Answer> answers) {
  /** A unit runs one action at a time, so a backup can delay the answer for hours. */
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private static final int PARALLEL_UNITS = 8;

  /**
   * What one unit has reported.
   *
   * @param clients the lines for each default about which the server can tell
   * @param failure why the unit gave no answer
   */
  record Answer(String unit, Map<String, String> clients, Optional<String> failure) {
    private static Answer failed(String unit, String why) {
      return new Answer(unit, Map.of(), Optional.of(why));
    }
  }

  /** Asks each unit of the set. */
  static ClientSurvey of(KubernetesClient client, UnitSet set) {
    return new ClientSurvey(
        client
            .resources(Unit.class)
            .inNamespace(set.getMetadata().getNamespace())
            .withLabel(Names.LABEL_SET, set.getMetadata().getName())
            .list()
            .getItems()
            .stream()
            .gather(Gatherers.mapConcurrent(PARALLEL_UNITS, unit -> ask(client, unit)))
            .toList());
  }

  /** Returns the lines to show for one default. */
  List<String> describe(String name) {
    List<String> affected =
        answers.stream()
            .flatMap(answer ->
                answer
                    .clients()
                    .getOrDefault(name, "")
                    .lines()
                    .map(line -> "Affected client of %s: %s".formatted(answer.unit(), line)))
            .toList();
    List<String> unknown =
        answers.stream()
            .flatMap(answer ->
                answer.failure().stream()
                    .map(why -> "The clients of %s are unknown: %s".formatted(answer.unit(), why)))
            .toList();
    if (!affected.isEmpty() || !unknown.isEmpty()) {
      return Stream.concat(affected.stream(), unknown.stream()).toList();
    }
    return List.of(
        answers.stream().anyMatch(answer -> answer.clients().containsKey(name))
            ? "No client that is connected now is affected."
            : "The engine can't tell which clients are affected.");
  }

  private static Answer ask(KubernetesClient client, Unit unit) {
    String name = unit.getMetadata().getName();
    if (!unit.getSpec().running()) {
      return Answer.failed(name, "it is stopped.");
    }
    try {
      GrpcCall call = client.resource(callFor(unit)).create();
      try {
        client
            .resource(call)
            .informOnCondition(calls -> calls.stream().anyMatch(ClientSurvey::hasEnded))
            .completeOnTimeout(List.of(), TIMEOUT.toSeconds(), TimeUnit.SECONDS)
            .join();
        return answerOf(name, client.resource(call).require());
      } finally {
        client.resource(call).delete();
      }
    } catch (KubernetesClientException e) {
      return ActionCall.isUnknownAction(e)
          ? new Answer(name, Map.of(), Optional.empty())
          : Answer.failed(
              name,
              Fields.text(e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage()));
    }
  }

  private static GrpcCall callFor(Unit unit) {
    return ActionCall.of(
        unit,
        new ActionCall.Request(
            RevisedDefault.AFFECTED_CLIENTS_ACTION,
            JsonNodeFactory.instance.objectNode(),
            /* secret= */ Optional.empty(),
            /* stopEngine= */ false));
  }

  private static boolean hasEnded(GrpcCall call) {
    return ActionCall.checkProgress(call).done();
  }

  private static Answer answerOf(String unit, GrpcCall call) {
    if (!hasEnded(call)) {
      return Answer.failed(unit, "it gave no answer within %d s.".formatted(TIMEOUT.toSeconds()));
    }
    GrpcCallStatus status = call.getStatus();
    return status.phase() == GrpcCallStatus.Phase.SUCCEEDED || ActionCall.isUnknownAction(status)
        ? new Answer(unit, status.values(), Optional.empty())
        : Answer.failed(unit, Fields.text(status.message()));
  }
}
