package io.upm.plugin.kafka.it;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.KafkaPlugin;
import io.upm.plugin.kafka.clients.KafkaClients;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.capability.TableName;
import io.upm.testkit.capability.ActivityWorkload;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.RecoveryWorkload;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.UnitPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Runs the capabilities' contracts. */
class KafkaCapabilitiesIT extends CapabilityContracts {
  KafkaCapabilitiesIT() {
    super(KafkaPlugin::new);
  }

  @Override
  protected Optional<Workload> workload() {
    return Optional.of(new TopicWorkload());
  }

  @Override
  protected List<String> images(Kind kind) {
    return new LocalImages("kafka").newestUnlessLong();
  }

  @Override
  protected UnitPlan adjust(UnitPlan plan, Kind kind) {
    return plan.withFixedPorts(
        Set.of(KafkaEngine.REPLICATION.name(), KafkaEngine.CONTROLLER.name()));
  }

  /** Each record is a message. The activity shows consumer groups in place of sessions. */
  private static final class TopicWorkload implements ActivityWorkload, RecoveryWorkload {
    private static final String RECORDS = "records";
    private static final TopicPartition LAGGING = new TopicPartition("lagging", 0);

    @Override
    public void prepare(TestUnit unit) throws Exception {
      try (Admin admin = clients(unit).admin()) {
        admin
            .createTopics(
                Stream.of(RECORDS, LAGGING.topic())
                    .map(topic -> new NewTopic(topic, 1, (short) 1))
                    .toList())
            .all()
            .get();
      }
    }

    @Override
    public void write(TestUnit unit, int number) throws Exception {
      send(unit, RECORDS, Integer.toString(number));
    }

    @Override
    public List<Integer> read(TestUnit unit) {
      return read(unit, RECORDS, TableName.NONE);
    }

    @Override
    public String database() {
      return RECORDS;
    }

    @Override
    public TableName table() {
      return TableName.NONE;
    }

    @Override
    public void dropAndRecreateTable(TestUnit unit) throws Exception {
      try (Admin admin = clients(unit).admin()) {
        admin.deleteTopics(List.of(RECORDS)).all().get();
        admin.createTopics(List.of(new NewTopic(RECORDS, 1, (short) 1))).all().get();
      }
    }

    @Override
    public List<Integer> read(TestUnit unit, String topic, TableName table) {
      return clients(unit).read(topic).stream().map(Integer::valueOf).toList();
    }

    @Override
    public Set<String> listTables(TestUnit unit) throws Exception {
      try (Admin admin = clients(unit).admin()) {
        return admin.listTopics().names().get();
      }
    }

    @Override
    public Session openSession(TestUnit unit, String literal) throws Exception {
      send(unit, LAGGING.topic(), literal);
      String group = UUID.randomUUID().toString();
      KafkaConsumer<String, String> consumer = clients(unit).with("group.id", group).consumer();
      consumer.assign(List.of(LAGGING));
      consumer.commitSync(Map.of(LAGGING, new OffsetAndMetadata(0)));
      return new Group(group, consumer);
    }

    @Override
    public boolean showsLiterals() {
      return false;
    }

    private static void send(TestUnit unit, String topic, String value) throws Exception {
      try (var producer = clients(unit).producer()) {
        producer.send(new ProducerRecord<>(topic, value)).get();
      }
    }

    private static KafkaClients clients(TestUnit unit) {
      return new KafkaClients(
          "127.0.0.1:" + unit.port(), unit.instance().user(KafkaEngine.ADMIN), unit.password());
    }

    private record Group(String id, KafkaConsumer<String, String> consumer) implements Session {
      @Override
      public boolean isConnected() {
        return consumer.committed(Set.of(LAGGING)).get(LAGGING) != null;
      }

      @Override
      public void close() {
        consumer.close();
      }
    }
  }
}
