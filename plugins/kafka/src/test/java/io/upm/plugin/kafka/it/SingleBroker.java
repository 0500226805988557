package io.upm.plugin.kafka.it;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.plugin.kafka.provision.ApplyKafkaUser;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.DeclaredClient;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.Operation;
import io.upm.plugin.kafka.provision.ApplyKafkaUser.TopicGrant;
import io.upm.plugin.kafka.provision.ApplyTopic;
import io.upm.plugin.kafka.provision.ApplyTopic.DeclaredTopic;
import io.upm.spi.instance.Peer;
import io.upm.testkit.engine.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;

/** One ready broker with two volumes and a certificate, on which a test declares what it needs. */
final class SingleBroker implements AutoCloseable {
  static final String PASSWORD = "only-in-the-secret";

  final KafkaUnit unit;
  final Admin admin;

  SingleBroker(String image) throws Exception {
    this(image, Map.of());
  }

  SingleBroker(String image, Map<String, String> parameters) throws Exception {
    this(image, "kf", parameters, _ -> {});
  }

  /** Takes the name of its set, and what happens to the unit before its first start. */
  SingleBroker(
      String image, String set, Map<String, String> parameters, Consumer<KafkaUnit> prepare)
      throws Exception {
    unit = new KafkaUnit(image, set + "-0", "", () -> peers(set));
    unit.desiredUnits = 1;
    unit.parameters.put("transaction.state.log.num.partitions", "2");
    unit.parameters.putAll(parameters);
    unit.volumes.put("disk2", unit.box.root().resolve("LOG_MOUNT"));
    TestCertificate.makeFor(unit.box.root(), List.of("ip:" + unit.box.address()))
        .write(unit.volumes.get("certificate"));
    try {
      prepare.accept(unit);
      unit.awaitReady();
    } catch (RuntimeException e) {
      unit.close();
      throw e;
    }
    admin = superuser().admin();
  }

  /** All three peers have this unit's address, so that no other host is looked up. */
  private List<Peer> peers(String set) {
    return IntStream.range(0, 3)
        .mapToObj(at -> new Peer(set + "-" + at, at, unit.box.address()))
        .toList();
  }

  KafkaClients superuser() {
    return new KafkaClients(unit.address(KafkaEngine.CLIENT), "admin", KafkaUnit.ADMIN_PASSWORD);
  }

  KafkaClients clientsOf(String user) {
    return new KafkaClients(unit.address(KafkaEngine.CLIENT), user, PASSWORD);
  }

  Path caFile() {
    return unit.volumes.get("certificate").resolve("ca.crt");
  }

  /** Returns the message of the Database's condition. */
  String declareTopic(String name, int partitions) {
    var topic = new DeclaredTopic(name, Map.of("partitions", "" + partitions, "replicas", "1"));
    return unit.run(new ApplyTopic(), topic).message();
  }

  /** Declares a user with privileges by resource, and waits until the broker knows the user. */
  void declareUser(String name, Map<String, List<String>> privileges) {
    List<TopicGrant> grants =
        privileges.entrySet().stream()
            .map(grant ->
                new TopicGrant(
                    grant.getKey(), grant.getValue().stream().map(Operation::valueOf).toList()))
            .toList();
    unit.run(new ApplyKafkaUser(), new DeclaredClient(name, PASSWORD, grants, null, null));
    unit.awaitMetadata();
  }

  /** Writes the numbers from 0 to {@code count - 1}. */
  void write(String topic, int partition, int count) throws Exception {
    try (var producer = superuser().producer()) {
      var sent =
          IntStream.range(0, count)
              .mapToObj(at -> producer.send(new ProducerRecord<>(topic, partition, "key", "" + at)))
              .toList();
      for (var record : sent) {
        record.get();
      }
    }
  }

  static void eventually(ThrowingRunnable holds) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .untilAsserted(holds);
  }

  @Override
  public void close() {
    try (KafkaUnit _ = unit) {
      admin.close(Duration.ZERO);
    }
  }
}
