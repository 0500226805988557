package io.upm.acceptance.node.kafka;

import static org.awaitility.Awaitility.await;

import io.upm.acceptance.node.support.Ledger;
import io.upm.plugin.kafka.clients.KafkaClients;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Writes numbers with {@code acks=all} to a topic that has one partition.
 *
 * @param replicas the topic's replication factor; empty for the cluster's default
 */
record KafkaLedger(KafkaClients clients, Optional<Short> replicas) implements Ledger {
  static final String TOPIC = "numbered";
  private static final short REPLICAS = 3;
  private static final Duration ADMIN_TIMEOUT = Duration.ofMinutes(2);

  KafkaLedger(KafkaClients clients) {
    this(clients, Optional.of(REPLICAS));
  }

  @Override
  public void prepare() {
    try (Admin admin = clients.admin()) {
      await("topic " + TOPIC)
          .atMost(ADMIN_TIMEOUT)
          .ignoreExceptions()
          .until(() -> createTopicIfAbsent(admin));
    }
  }

  private boolean createTopicIfAbsent(Admin admin) throws Exception {
    try {
      admin.createTopics(List.of(new NewTopic(TOPIC, Optional.of(1), replicas))).all().get();
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof TopicExistsException)) {
        throw e;
      }
    }
    return true;
  }

  /** Returns the id of the broker that leads the partition. */
  int leaderId() {
    try (Admin admin = clients.admin()) {
      return await("a leader of topic " + TOPIC)
          .atMost(ADMIN_TIMEOUT)
          .ignoreExceptions()
          .until(
              () ->
                  admin
                      .describeTopics(List.of(TOPIC))
                      .allTopicNames()
                      .get()
                      .get(TOPIC)
                      .partitions()
                      .getFirst()
                      .leader(),
              leader -> leader != null && leader.id() >= 0)
          .id();
    }
  }

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    try {
      return new Records(
          clients,
          clients.with("acks", "all").with("max.block.ms", connectMillis).producer(),
          answerMillis);
    } catch (KafkaException e) {
      throw new IOException(e);
    }
  }

  private record Records(
      KafkaClients clients, KafkaProducer<String, String> producer, int answerMillis)
      implements Page {
    @Override
    public Answer write(long number) throws IOException {
      try {
        Future<?> sent = producer.send(new ProducerRecord<>(TOPIC, String.valueOf(number)));
        sent.get(answerMillis, TimeUnit.MILLISECONDS);
        return Answer.SAFE;
      } catch (ExecutionException | TimeoutException | KafkaException e) {
        throw new IOException(e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException(e);
      }
    }

    @Override
    public boolean has(long number) throws IOException {
      return from(number).contains(number);
    }

    @Override
    public Set<Long> from(long first) throws IOException {
      try {
        return clients.read(TOPIC).stream()
            .map(Long::valueOf)
            .filter(number -> number >= first)
            .collect(Collectors.toSet());
      } catch (KafkaException | ConditionTimeoutException e) {
        throw new IOException(e);
      }
    }

    @Override
    public void close() {
      producer.close(Duration.ofSeconds(1));
    }
  }
}
