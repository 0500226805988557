package io.upm.plugin.kafka.clients;

import static org.awaitility.Awaitility.await;

import io.upm.testkit.DataSafety;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own clients, as a user sets them up. */
public record KafkaClients(
    String addresses, String user, String password, Map<String, Object> more) {
  public KafkaClients(String addresses, String user, String password) {
    this(addresses, user, password, Map.of());
  }

  public KafkaClients with(String name, Object value) {
    var all = new HashMap<>(more);
    all.put(name, value);
    return new KafkaClients(addresses, user, password, all);
  }

  /** Connects with TLS, and verifies the brokers against the CAs in a PEM file. */
  public KafkaClients withTls(Path authorities) {
    return with("security.protocol", "SASL_SSL")
        .with("ssl.truststore.type", "PEM")
        .with("ssl.truststore.location", authorities.toString());
  }

  public Admin admin() {
    return Admin.create(settings());
  }

  public KafkaProducer<String, String> producer() {
    return new KafkaProducer<>(settings(), new StringSerializer(), new StringSerializer());
  }

  public KafkaConsumer<String, String> consumer() {
    return new KafkaConsumer<>(settings(), new StringDeserializer(), new StringDeserializer());
  }

  /** Returns the values of all records that the topic has now. */
  public List<String> read(String topic) {
    return readRecords(topic).stream().map(ConsumerRecord::value).toList();
  }

  /** Likewise, with their offsets, keys, headers and timestamps. */
  public List<ConsumerRecord<String, String>> readRecords(String topic) {
    try (KafkaConsumer<String, String> consumer = consumer()) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(one -> new TopicPartition(topic, one.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      var values = new ArrayList<ConsumerRecord<String, String>>();
      DataSafety.verify(
          "every committed record of topic %s can be read".formatted(topic),
          () ->
              await()
                  .atMost(Duration.ofMinutes(2))
                  .pollInSameThread()
                  .pollInterval(Duration.ofMillis(1))
                  .until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(values::add);
                    return ends.entrySet().stream()
                        .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                  }));
      return values;
    }
  }

  private Map<String, Object> settings() {
    var settings = new HashMap<String, Object>();
    settings.put("bootstrap.servers", addresses);
    settings.put("security.protocol", "SASL_PLAINTEXT");
    settings.put("sasl.mechanism", "SCRAM-SHA-512");
    settings.put(
        "sasl.jaas.config",
        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
            .formatted(user, password.replace("\\", "\\\\").replace("\"", "\\\"")));
    settings.put("config.providers", "");
    settings.putAll(more);
    return settings;
  }
}
