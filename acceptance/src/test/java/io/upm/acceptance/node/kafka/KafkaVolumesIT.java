package io.upm.acceptance.node.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.plugin.kafka.clients.KafkaClients;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replaces, loses and restores the volumes of brokers, while a client writes to another topic. */
@Tag("side-by-side")
@Tag("kafka")
class KafkaVolumesIT {
  private static final String SET = KafkaSet.SET;
  private static final String MAINTENANCE = "unit-operator/maintenance";
  private static final Pattern CONSENT = Pattern.compile("records-[0-9a-f]+");

  @Test
  void allBrokersChangeTheirStorageClassOnceEveryPartitionHasAnotherReplica() throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-class");
        var set = new KafkaSet(cluster, KafkaSet.example(KafkaSet.PATIENT))) {
      createTopicWithOneReplica(set, 2);
      String before = storageClass(cluster, 2);
      String target = before.equals("standard") ? "host-path" : "standard";
      var storage =
          Map.of(
              "name",
              "data",
              "mountPath",
              "/DATA_MOUNT",
              "size",
              "10Gi",
              "storageClassName",
              target);

      cluster.edit(
          "UnitSet",
          SET,
          spec ->
              spec.putAll(
                  Map.of(
                      "storages",
                      List.of(storage),
                      "storagePolicy",
                      Map.of("allowReplacement", true))));
      cluster.await(
          "the only replica named",
          () ->
              Cluster.conditions(cluster.find("UnitSet", SET).orElseThrow())
                  .contains("only in-sync replica of single-0"));
      assertThat(List.of(0, 1, 2)).map(id -> storageClass(cluster, id)).containsOnly(before);

      cluster.edit(KafkaSet.KIND, SET, spec -> spec.put("rebalance", Map.of("leastReplicas", 3)));
      for (int id : List.of(2, 1, 0)) {
        cluster.await("a new volume for " + id, () -> target.equals(storageClass(cluster, id)));
        set.awaitWell(3);
      }

      set.assertNothingLost();
      assertThat(clients(set).read("single")).containsExactly("before");
    }
  }

  @Test
  @Lengthy
  void anOnlyReplicaIsRestoredOrGivenUpAsTheManualSays() throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-kafka-recovery");
        var set = new KafkaSet(cluster, KafkaSet.example(KafkaSet.PATIENT))) {
      createTopicWithOneReplica(set, 1);
      String volume = pvc(cluster, 1).get().getSpec().getVolumeName();
      setReclaimPolicy(cluster, volume, "Retain");
      cluster.loseVolumes(SET + "-1");
      cluster.await("a request for consent", () -> proposedConsent(set).isPresent());

      restoreVolume(cluster, 1, volume);
      set.awaitWell(3);
      setReclaimPolicy(cluster, volume, "Delete");
      assertThat(clients(set).read("single")).containsExactly("before");

      cluster.loseVolumes(SET + "-1");
      cluster.await("another request for consent", () -> proposedConsent(set).isPresent());
      cluster.await(
          "the consent given",
          () -> {
            Optional<String> name = proposedConsent(set);
            name.ifPresent(
                one -> cluster.edit(KafkaSet.KIND, SET, spec -> spec.put("acceptDataLoss", one)));
            return String.valueOf(set.status("message")).contains("gave up records of single-0");
          });
      set.awaitWell(3);

      assertThat(clients(set).read("single")).isEmpty();
      set.assertNothingLost();
    }
  }

  private static void restoreVolume(Cluster cluster, int id, String volume) {
    String unit = SET + "-" + id;
    cluster.annotate("Unit", unit, MAINTENANCE, "true");
    cluster.client.pods().inNamespace(cluster.namespace).withName(unit).delete();
    pvc(cluster, id).delete();
    cluster.await("the empty PVC gone", () -> pvc(cluster, id).get() == null);
    patchVolume(cluster, volume, "{\"spec\":{\"claimRef\":{\"uid\":null}}}");
    cluster.annotate("Unit", unit, MAINTENANCE, "false");
  }

  private static Optional<String> proposedConsent(KafkaSet set) {
    return CONSENT
        .matcher(String.valueOf(set.status("waitingFor", "unblock")))
        .results()
        .map(match -> match.group())
        .findFirst();
  }

  private static void createTopicWithOneReplica(KafkaSet set, int broker) throws Exception {
    try (Admin admin = clients(set).admin();
        var producer = clients(set).producer()) {
      admin.createTopics(List.of(new NewTopic("single", Map.of(0, List.of(broker))))).all().get();
      producer.send(new ProducerRecord<>("single", "before")).get();
    }
  }

  private static void setReclaimPolicy(Cluster cluster, String volume, String policy) {
    patchVolume(
        cluster, volume, "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"%s\"}}".formatted(policy));
  }

  private static void patchVolume(Cluster cluster, String volume, String json) {
    cluster
        .client
        .persistentVolumes()
        .withName(volume)
        .patch(PatchContext.of(PatchType.JSON_MERGE), json);
  }

  /** Returns an empty string between the deletion of a PVC and its replacement. */
  private static String storageClass(Cluster cluster, int id) {
    return Optional.ofNullable(pvc(cluster, id).get())
        .map(claim -> claim.getSpec().getStorageClassName())
        .orElse("");
  }

  private static Resource<PersistentVolumeClaim> pvc(Cluster cluster, int id) {
    return cluster
        .client
        .persistentVolumeClaims()
        .inNamespace(cluster.namespace)
        .withName("%s-%s-data".formatted(SET, id));
  }

  private static KafkaClients clients(KafkaSet set) {
    return new KafkaClients(set.addresses(), "admin", "change-me-1");
  }
}
