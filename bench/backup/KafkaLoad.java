import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The clients of {@link KafkaComparison}. Their records are JSON text with random values. */
final class KafkaLoad implements AutoCloseable {
  static final int RECORD_BYTES = 1000;
  static final String ADDRESS = "localhost:9092";
  static final Map<String, Object> CONNECTION =
      Map.of(
          "bootstrap.servers",
          ADDRESS,
          "security.protocol",
          "SASL_PLAINTEXT",
          "sasl.mechanism",
          "SCRAM-SHA-512",
          "sasl.jaas.config",
          "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"admin\" password=\"%s\";"
              .formatted(LocalUnit.PASSWORD));

  private final Random random = new Random(1);

  /** No compressor's window reaches from a record to its repetition. */
  private final List<byte[]> values = Stream.generate(this::value).limit(100_000).toList();

  private final Admin admin = Admin.create(CONNECTION);

  record Result(double megabytesPerSecond, long p99Millis) {
    @Override
    public String toString() {
      return "%.1f MB/s, p99 %d ms".formatted(megabytesPerSecond, p99Millis);
    }
  }

  private byte[] value() {
    var text = new StringBuilder();
    while (text.length() < RECORD_BYTES) {
      text.append("{\"item\":\"").append(Long.toHexString(random.nextLong()));
      text.append("\",\"quantity\":").append(random.nextInt(20));
      text.append(",\"cents\":").append(random.nextInt(100_000));
      text.append(",\"state\":\"shipped\",\"warehouse\":\"north-")
          .append(random.nextInt(50))
          .append("\"},");
    }
    return Arrays.copyOf(text.toString().getBytes(StandardCharsets.UTF_8), RECORD_BYTES);
  }

  void create(String topic, int partitions) throws Exception {
    admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
  }

  void delete(String topic) throws Exception {
    admin.deleteTopics(List.of(topic)).all().get();
  }

  /** Writes while a condition holds for the number of records so far. */
  Result write(String topic, String codec, int recordsPerSecond, LongPredicate goesOn) {
    var settings = new HashMap<>(CONNECTION);
    settings.putAll(Map.of("compression.type", codec, "batch.size", 65536, "linger.ms", 5));
    LongStream.Builder latencies = LongStream.builder();
    long start;
    long sent = 0;
    try (var producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      producer.partitionsFor(topic);
      start = System.nanoTime();
      for (; goesOn.test(sent); sent++) {
        LockSupport.parkNanos(start + sent * 1_000_000_000 / recordsPerSecond - System.nanoTime());
        long began = System.nanoTime();
        var _ =
            producer.send(
                new ProducerRecord<>(topic, values.get((int) (sent % values.size()))),
                (_, failure) ->
                    latencies.add(failure == null ? System.nanoTime() - began : Long.MAX_VALUE));
      }
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    long p99 = latencies.build().sorted().skip(sent * 99 / 100).findFirst().orElseThrow();
    return new Result(sent * RECORD_BYTES / 1e6 / seconds, Duration.ofNanos(p99).toMillis());
  }

  /** Returns the sum of a topic's end offsets, or -1 while it is missing. */
  long count(String topic) {
    try {
      Map<TopicPartition, OffsetSpec> ends =
          admin
              .describeTopics(List.of(topic))
              .topicNameValues()
              .get(topic)
              .get()
              .partitions()
              .stream()
              .collect(
                  Collectors.toMap(
                      one -> new TopicPartition(topic, one.partition()), _ -> OffsetSpec.latest()));
      return admin.listOffsets(ends).all().get().values().stream()
          .mapToLong(one -> one.offset())
          .sum();
    } catch (ExecutionException missing) {
      return -1;
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  void verifyAndDelete(String topic, long records) throws Exception {
    if (count(topic) != records) {
      throw new IllegalStateException(
          "%s has %d records instead of %d.".formatted(topic, count(topic), records));
    }
    delete(topic);
  }

  @Override
  public void close() {
    admin.close(Duration.ZERO);
  }
}
