package io.upm.plugin.kafka.it;

import io.upm.plugin.kafka.clients.KafkaClients;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;

/**
 * A plain, an idempotent and a transactional producer, which write numbered records until they are
 * closed. Each transaction has a record in two topics and a group's position, and some abort.
 */
final class MixedLoad implements AutoCloseable {
  static final String GROUP = "ledger";
  static final TopicPartition POSITION = new TopicPartition("plain", 0);

  private static final String PADDING = " " + "x".repeat(2000);
  private static final int ABORT_EVERY = 5;

  private final Map<String, Map<Integer, Instant>> acknowledged = new ConcurrentHashMap<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> writers = new ArrayList<>();
  private volatile boolean isClosed;

  private interface Write {
    void run(KafkaProducer<String, String> producer, int number) throws Exception;
  }

  MixedLoad(KafkaClients clients) {
    start(
        "plain",
        clients.with("enable.idempotence", false),
        (producer, number) -> send(producer, "plain", number).get());
    start(
        "compacted",
        clients.with("compression.type", "gzip"),
        (producer, number) -> {
          var _ = send(producer, "single", number);
          send(producer, "compacted", number).get();
        });
    start("debits", clients.with("transactional.id", GROUP), MixedLoad::transfer);
  }

  private static Future<?> send(KafkaProducer<String, String> producer, String topic, int number) {
    var record = new ProducerRecord<>(topic, number % 3, "key" + number % 10, number + PADDING);
    record.headers().add("number", String.valueOf(number).getBytes(StandardCharsets.UTF_8));
    return producer.send(record);
  }

  @SuppressWarnings("removal") // A group without members has no other way to get its metadata.
  private static void transfer(KafkaProducer<String, String> producer, int number)
      throws Exception {
    if (number == 0) {
      producer.initTransactions();
    }
    producer.beginTransaction();
    var _ = send(producer, "debits", number);
    producer.sendOffsetsToTransaction(
        Map.of(POSITION, new OffsetAndMetadata(0, String.valueOf(number))),
        new ConsumerGroupMetadata(GROUP));
    send(producer, "credits", number).get();
    if (isAborted(number)) {
      producer.abortTransaction();
    } else {
      producer.commitTransaction();
    }
  }

  static boolean isAborted(int number) {
    return number % ABORT_EVERY == ABORT_EVERY - 1;
  }

  private void start(String topic, KafkaClients clients, Write write) {
    Map<Integer, Instant> times =
        acknowledged.computeIfAbsent(topic, _ -> new ConcurrentHashMap<>());
    writers.add(
        threads.submit(() -> {
          try (var producer =
              clients
                  .with("max.block.ms", 120_000)
                  .with("transaction.timeout.ms", 120_000)
                  .producer()) {
            for (int number = 0; !isClosed; number++) {
              write.run(producer, number);
              times.put(number, Instant.now());
              Thread.sleep(20);
            }
          }
          return true;
        }));
  }

  /** Waits until each producer has written this many more records. */
  void awaitMore(int records) {
    Map<String, Integer> before = new HashMap<>();
    acknowledged.forEach((topic, times) -> before.put(topic, times.size()));
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .until(() -> {
          for (Future<?> writer : writers.stream().filter(Future::isDone).toList()) {
            writer.get();
          }
          return before.entrySet().stream()
              .allMatch(one -> acknowledged.get(one.getKey()).size() >= one.getValue() + records);
        });
  }

  /** Returns the numbers that were acknowledged before a time, including aborted ones. */
  List<Integer> acknowledgedBefore(String topic, Instant time) {
    return acknowledged.get(topic).entrySet().stream()
        .filter(one -> one.getValue().isBefore(time))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public void close() throws ExecutionException {
    isClosed = true;
    threads.close();
    for (Future<?> writer : writers) {
      if (writer.state() == Future.State.FAILED) {
        throw new ExecutionException(writer.exceptionNow());
      }
    }
  }
}
