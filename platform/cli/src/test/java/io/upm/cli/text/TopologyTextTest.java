package io.upm.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.FailoverRecord;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.operations.operation.Rebuild;
import io.upm.operations.operation.TopologyEdit;
import io.upm.operations.operation.TopologyProgress;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a topology is displayed, and the changes that the tool makes to it. */
class TopologyTextTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

  private final GenericKubernetesResource topology =
      Serialization.unmarshal(
          """
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: ToyReplication
          metadata: {name: db, namespace: shop}
          spec:
            source: {name: db-0, host: a, port: 1}
            replica:
              - {name: db-1, host: b, port: 2, isolated: false}
              - {name: db-2, host: c, port: 3, isolated: true}
          status:
            ready: false
            message: db-2 is fenced
            epoch: 4
            source: db-0
            topology:
              db-0: {role: Source, ready: true, status: Healthy}
              db-1: {role: Replica, ready: true, status: Healthy, lagSeconds: 3}
              db-2: {role: Isolated, ready: false, status: Failed, problem: it is fenced}
            waitingFor:
              predicate: db-1 has caught up
              since: "2026-11-21T11:59:50Z"
              deadline: "2026-11-21T12:00:20Z"
              unblock: nothing to do
          """,
          GenericKubernetesResource.class);

  private final FailoverRecord record =
      Serialization.unmarshal(
          """
          metadata: {name: db-4-0123abcd}
          spec:
            kind: ToyReplication
            topology: db
            epoch: 4
            intent: failover
            from: db-1
            to: db-0
            result: Done
            message: db-0 takes writes
            loss: nothing is lost
            began: "2026-11-21T09:00:00Z"
            ended: "2026-11-21T09:00:02.300Z"
            millis: 2300
          """,
          FailoverRecord.class);

  @Test
  void showsWhoHasWhichRoleWhatIsAwaitedAndWhatHappened() {
    assertThat(String.join("\n", TopologyText.render(topology, List.of(record), NOW)))
        .isEqualTo(
            """
            ToyReplication db  not Ready, epoch 4
            db-2 is fenced

            UNIT  ROLE      SINCE  STATUS   LAG  PROBLEM
            db-0  Source    2 h    Healthy  -    -
            db-1  Replica   2 h    Healthy  3 s  -
            db-2  Isolated  -      Failed   -    it is fenced

            For 10 s, waiting until db-1 has caught up
              What to do: nothing to do

            WHEN  EPOCH  OPERATION  FROM  TO    RESULT  TOOK   MESSAGE
            3 h   4      failover   db-1  db-0  done    2.3 s  db-0 takes writes; nothing is lost

            To see each step, run: kubectl -n shop get failoverrecord db-4-0123abcd -o yaml\
            """);
  }

  @Test
  void switchoverExchangesTheSourceWithOneOfTheOthers() {
    assertThat(TopologyEdit.switchover(topology, "db-1").patch().toString())
        .contains("{\"op\":\"test\",\"path\":\"/spec/replica/0/name\",\"value\":\"db-1\"}")
        .contains(
            "\"path\":\"/spec/source\",\"value\":{\"name\":\"db-1\",\"host\":\"b\",\"port\":2}")
        .contains(
            "\"path\":\"/spec/replica/0\",\"value\":{\"name\":\"db-0\",\"host\":\"a\",\"port\":1}");
    assertThatThrownBy(() -> TopologyEdit.switchover(topology, "db-2"))
        .hasMessage(
            "db-2 is fenced, so it can't become the primary. Unfence it first: upm unfence db-2");
    assertThatThrownBy(() -> TopologyEdit.switchover(topology, "db-7"))
        .hasMessageContaining("Its units are: db-0, db-1, db-2");
  }

  @Test
  void switchoverExchangesAPrimaryThatIsANodeOfItsOwn() {
    GenericKubernetesResource pair =
        Serialization.unmarshal(
            "{apiVersion: a/v1, kind: Pair, spec: {primary: {name: a}, standby: [{name: b}]}}"
                .replaceAll("([\\w/]+)", "\"$1\""),
            GenericKubernetesResource.class);

    assertThat(TopologyEdit.switchover(pair, "b").patch().toString())
        .contains("\"path\":\"/spec/primary\",\"value\":{\"name\":\"b\"}")
        .contains("\"path\":\"/spec/standby/0\",\"value\":{\"name\":\"a\"}");
  }

  @Test
  void switchoverNamesThePrimaryWhereAllNodesAreInOneList() {
    GenericKubernetesResource group =
        Serialization.unmarshal(
            """
            apiVersion: upm.syntropycloud.io/v1alpha1
            kind: ToyGroup
            metadata: {name: db, namespace: shop}
            spec:
              member: [{name: db-0, host: a, port: 1}, {name: db-1, host: b, port: 2}]
            status: {epoch: 4, source: db-0, topology: {db-0: {}, db-1: {}}}
            """,
            GenericKubernetesResource.class);

    assertThat(TopologyEdit.switchover(group, "db-1").patch())
        .hasToString(
            "[{\"op\":\"test\",\"path\":\"/spec/member/1/name\",\"value\":\"db-1\"},"
                + "{\"op\":\"add\",\"path\":\"/spec/primary\",\"value\":\"db-1\"},"
                + "{\"op\":\"add\",\"path\":\"/spec/promotion\",\"value\":"
                + "{\"to\":\"db-1\",\"epoch\":4,\"acceptDataLoss\":false}}]");
    assertThatThrownBy(() -> TopologyEdit.switchover(group, "db-7"))
        .hasMessageContaining("Its units are: db-0, db-1");
  }

  @Test
  void promotionCountsForThePresentEpochOnly() {
    assertThat(TopologyEdit.promotion(topology, "db-1", true).patch())
        .hasToString(
            "[{\"op\":\"add\",\"path\":\"/spec/promotion\",\"value\":"
                + "{\"to\":\"db-1\",\"epoch\":4,\"acceptDataLoss\":true}}]");
  }

  @Test
  void whoTakesTheWritesIsNeitherFencedNorRebuilt() {
    assertThat(TopologyEdit.fencing(topology, "db-2", false).patch().toString())
        .contains("{\"op\":\"add\",\"path\":\"/spec/replica/1/isolated\",\"value\":false}");
    assertThatThrownBy(() -> TopologyEdit.fencing(topology, "db-0", true))
        .hasMessageContaining("upm switchover db --to UNIT");
    assertThatThrownBy(() ->
            Rebuild.cloneCall(
                new TopologyProgress(topology, List.of(), List.of()), "toy", "db-0", ""))
        .hasMessageContaining("db-0 is the primary");
  }

  @Test
  void copiesAUnitThatServesAndTakesNoWrites() {
    GrpcCall call =
        Rebuild.cloneCall(new TopologyProgress(topology, List.of(), List.of()), "toy", "db-2", "");

    assertThat(call.getSpec().parameterTree())
        .hasToString("{\"donor\":\"db-1\",\"overwrite\":\"true\"}");
    assertThat(call.getSpec().stopsEngine()).isTrue();
  }

  @Test
  void aPluginWithoutThatActionIsNamedInsteadOfAField() {
    GrpcCall call =
        Rebuild.cloneCall(new TopologyProgress(topology, List.of(), List.of()), "toy", "db-2", "");

    assertThat(Rebuild.explainRefusal(call, refusal("spec.action", "reworded")))
        .hasMessageContainingAll("db-2 can't be rebuilt", "the toy plugin", "upm explain toy");
    var other = refusal("spec.parameters", "spec.action: \"clone\" needs a donor");
    assertThat(Rebuild.explainRefusal(call, other)).isSameAs(other);
  }

  @Test
  void recognizesAnUnknownActionByTheReasonOfTheFailedCall() {
    GrpcCall call =
        Rebuild.cloneCall(new TopologyProgress(topology, List.of(), List.of()), "toy", "db-2", "");
    call.setStatus(
        new KubernetesSerialization()
            .unmarshal(
                """
                phase: Failed
                result: Failed
                message: reworded
                conditions: [{type: Failed, status: 'True', reason: UnknownAction}]
                """,
                GrpcCallStatus.class));

    assertThatThrownBy(() -> Rebuild.checkProgress(call, topology))
        .hasMessageContaining("upm explain toy");
  }

  private static KubernetesClientException refusal(String field, String message) {
    return new KubernetesClientException(
        new StatusBuilder()
            .withCode(422)
            .withMessage(message)
            .withNewDetails()
            .addNewCause(field, message, "FieldValueInvalid")
            .endDetails()
            .build());
  }
}
