package io.upm.plugin.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.testkit.DataSafety;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Writes numbers to every partition of a topic with the producer's defaults, which have acks=all.
 */
public final class RecordWriter implements AutoCloseable {
  private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
  private final List<Exception> errors = new CopyOnWriteArrayList<>();
  private final Map<Integer, Long> lastNanos = new ConcurrentHashMap<>();
  private final Map<Integer, Long> longestNanos = new ConcurrentHashMap<>();
  private final AtomicLong next = new AtomicLong();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final KafkaClients clients;
  private final KafkaProducer<String, String> producer;
  private final String topic;
  private final int partitions;

  @SuppressWarnings("FutureReturnValueIgnored") // write keeps its failures
  public RecordWriter(KafkaClients clients, String topic, int partitions) {
    this.clients = clients;
    this.producer = clients.producer();
    this.topic = topic;
    this.partitions = partitions;
    timer.scheduleWithFixedDelay(this::write, 0, 100, TimeUnit.MILLISECONDS);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the callback has the outcome
  private void write() {
    for (int partition = 0; partition < partitions; partition++) {
      String value = String.valueOf(next.incrementAndGet());
      try {
        producer.send(
            new ProducerRecord<>(topic, partition, null, value),
            (written, error) -> {
              if (error == null) {
                acknowledge(written.partition(), value);
              } else {
                errors.add(error);
              }
            });
      } catch (RuntimeException e) {
        errors.add(e);
      }
    }
  }

  private void acknowledge(int partition, String value) {
    long now = System.nanoTime();
    Long before = lastNanos.put(partition, now);
    longestNanos.merge(partition, before == null ? 0 : now - before, Math::max);
    acknowledged.add(value);
  }

  /** Waits until each partition has acknowledged another write. */
  public void awaitWrites() {
    long since = System.nanoTime();
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() ->
            assertThat(lastNanos.values())
                .as("errors: %s", errors)
                .hasSize(partitions)
                .allMatch(last -> last - since > 0));
  }

  /** Returns each partition's longest time without an acknowledgement since the last call. */
  public List<Duration> takeGaps() {
    awaitWrites();
    return IntStream.range(0, partitions)
        .mapToObj(partition ->
            Duration.ofNanos(Objects.requireNonNullElse(longestNanos.remove(partition), 0L)))
        .toList();
  }

  /**
   * Asserts that writes continue, that none failed, and that each acknowledged one is stored once.
   */
  public int assertNothingLost() {
    awaitWrites();
    var expected = new HashSet<>(acknowledged);
    List<String> read = clients.read(topic);
    var distinct = new HashSet<>(read);
    DataSafety.assertNoWriteLost("Topic " + topic, expected, distinct);
    assertThat(read.size())
        .as("records, with those that are there twice")
        .isEqualTo(distinct.size());
    assertThat(errors).as("errors beyond retries").isEmpty();
    return read.size();
  }

  @Override
  public void close() {
    timer.close();
    producer.close(Duration.ofSeconds(1));
  }
}
