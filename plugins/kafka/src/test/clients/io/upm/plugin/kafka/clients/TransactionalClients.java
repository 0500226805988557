package io.upm.plugin.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.testkit.DataSafety;
import io.upm.testkit.DataSafetyError;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Runs a transactional producer and a {@code read_committed} consumer group in the background.
 *
 * <p>Each transaction writes one record to every partition, and every fifth is aborted on purpose.
 * Neither client is recreated after an error, so an error that Kafka's clients can't recover from
 * fails the test. They have a user of their own, whose password is never rotated.
 */
public final class TransactionalClients implements AutoCloseable {
  /** The name of the topic, the user, the group and the transactional id. */
  private static final String NAME = "payments";

  private static final String PASSWORD = "for-the-payments";
  private static final int PARTITIONS = 3;
  private static final int ABORT_EVERY = 5;
  private static final Duration TRANSACTION_LENGTH = Duration.ofMillis(300);
  private static final Duration DEADLINE = Duration.ofMinutes(3);

  /** The producer outlasts a hibernation. The brokers allow transactions of 15 minutes. */
  private static final int LONGEST_PAUSE_MILLIS = 14 * 60_000;

  private final KafkaClients clients;
  private final Thread producing;
  private final AtomicLong lastTransaction = new AtomicLong();
  private final AtomicLong recoveredErrors = new AtomicLong();
  private final Set<String> committed = ConcurrentHashMap.newKeySet();
  private final Set<String> aborted = ConcurrentHashMap.newKeySet();

  /** The offset at which the consumer got each record. */
  private final Map<String, Long> delivered = new ConcurrentHashMap<>();

  private final Map<Integer, Long> committedOffsets = new ConcurrentHashMap<>();
  private final List<String> repetitions = new CopyOnWriteArrayList<>();
  private final List<String> fatalErrors = new CopyOnWriteArrayList<>();
  private Optional<RunningConsumer> consuming = Optional.empty();
  private volatile boolean closed;

  private record RunningConsumer(Thread thread, AtomicBoolean stopping) {}

  /** Creates the topic and the user on a healthy cluster, and starts both clients. */
  public TransactionalClients(KafkaClients superuser) throws Exception {
    clients =
        new KafkaClients(superuser.addresses(), NAME, PASSWORD, superuser.more())
            .with("metadata.recovery.strategy", "rebootstrap");
    createTopicAndUser(superuser);
    producing = start("producer", this::produce);
    startConsumer();
  }

  private void createTopicAndUser(KafkaClients superuser) throws Exception {
    var everything =
        new AccessControlEntry("User:" + NAME, "*", AclOperation.ALL, AclPermissionType.ALLOW);
    List<AclBinding> acls =
        Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
            .map(type ->
                new AclBinding(new ResourcePattern(type, NAME, PatternType.LITERAL), everything))
            .toList();
    var login =
        new UserScramCredentialUpsertion(
            NAME, new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), PASSWORD);
    try (Admin admin = superuser.admin()) {
      admin.createAcls(acls).all().get();
      admin
          .createTopics(List.of(new NewTopic(NAME, Optional.of(PARTITIONS), Optional.empty())))
          .all()
          .get();
      admin.alterUserScramCredentials(List.of(login)).all().get();
    }
    // A refused login is fatal, so each broker must know the user first.
    for (String address : clients.addresses().split(",", -1)) {
      var broker = new KafkaClients(address, NAME, PASSWORD, clients.more());
      await()
          .atMost(DEADLINE)
          .ignoreExceptions()
          .untilAsserted(() -> {
            try (Admin admin = broker.admin()) {
              assertThat(admin.listTopics().names().get()).contains(NAME);
            }
          });
    }
  }

  /** Does nothing if the consumer is running. */
  public void startConsumer() {
    if (consuming.isEmpty()) {
      var stopping = new AtomicBoolean();
      consuming =
          Optional.of(new RunningConsumer(start("consumer", () -> consume(stopping)), stopping));
    }
  }

  /** Returns when the consumer has left its group. */
  public void stopConsumer() {
    consuming.ifPresent(consumer -> {
      consumer.stopping().set(true);
      await("the consumer's end").atMost(DEADLINE).until(() -> !consumer.thread().isAlive());
    });
    consuming = Optional.empty();
  }

  /**
   * Waits until a new transaction has reached the consumer. Then checks that the consumer and the
   * topic have each earlier committed record once, and no aborted one.
   */
  public void awaitExactlyOnce() {
    Set<String> expected = Set.copyOf(committed);
    long before = lastTransaction.get();
    await("a new transaction at the consumer")
        .atMost(DEADLINE)
        .pollInSameThread()
        .pollInterval(TRANSACTION_LENGTH)
        .until(() -> !fatalErrors.isEmpty() || isDeliveredAfter(before));
    if (!repetitions.isEmpty()) {
      throw new DataSafetyError(String.join(" ", repetitions));
    }
    assertThat(fatalErrors).isEmpty();
    List<String> stored = clients.with("isolation.level", "read_committed").read(NAME);
    DataSafety.assertNoWriteLost("The consumer", expected, delivered.keySet());
    DataSafety.assertNoWriteLost("Topic " + NAME, expected, stored);
    DataSafety.verify(
        "no record is stored twice, and no aborted one is visible",
        () -> {
          assertThat(stored).hasSameSizeAs(new HashSet<>(stored));
          assertThat(Stream.concat(stored.stream(), delivered.keySet().stream()))
              .noneMatch(aborted::contains);
        });
  }

  public String summary() {
    return "%d records are committed, %d aborted, and %d consumed (%d recoverable errors)."
        .formatted(committed.size(), aborted.size(), delivered.size(), recoveredErrors.get());
  }

  private boolean isDeliveredAfter(long transaction) {
    for (long later = transaction + 1; later <= lastTransaction.get(); later++) {
      if (delivered.keySet().containsAll(recordsOf(later))) {
        return true;
      }
    }
    return false;
  }

  private static List<String> recordsOf(long transaction) {
    return IntStream.range(0, PARTITIONS).mapToObj(at -> transaction + "/" + at).toList();
  }

  private void produce() throws InterruptedException {
    KafkaProducer<String, String> producer =
        clients
            .with("transactional.id", NAME)
            .with("transaction.timeout.ms", LONGEST_PAUSE_MILLIS)
            .with("delivery.timeout.ms", LONGEST_PAUSE_MILLIS)
            .with("max.block.ms", LONGEST_PAUSE_MILLIS)
            .producer();
    try {
      producer.initTransactions();
      while (!closed) {
        long transaction = lastTransaction.incrementAndGet();
        (tryCommit(producer, transaction) ? committed : aborted).addAll(recordsOf(transaction));
      }
    } finally {
      producer.close(Duration.ZERO);
    }
  }

  /** Kafka refuses the abort after a fatal error, and if the outcome of the commit is unknown. */
  @SuppressWarnings("FutureReturnValueIgnored") // the commit fails if a record has failed
  private boolean tryCommit(KafkaProducer<String, String> producer, long transaction)
      throws InterruptedException {
    producer.beginTransaction();
    try {
      List<String> records = recordsOf(transaction);
      for (int partition = 0; partition < PARTITIONS; partition++) {
        producer.send(new ProducerRecord<>(NAME, partition, null, records.get(partition)));
      }
      // A transaction is open nearly all the time.
      Thread.sleep(TRANSACTION_LENGTH);
      if (transaction % ABORT_EVERY != 0) {
        producer.commitTransaction();
        return true;
      }
    } catch (KafkaException e) {
      recoveredErrors.incrementAndGet();
    }
    producer.abortTransaction();
    return false;
  }

  private void consume(AtomicBoolean stopping) {
    try (KafkaConsumer<String, String> consumer =
        clients
            .with("group.id", NAME)
            .with("isolation.level", "read_committed")
            .with("auto.offset.reset", "earliest")
            .with("enable.auto.commit", false)
            .consumer()) {
      consumer.subscribe(List.of(NAME));
      while (!stopping.get() && !closed) {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
          deliver(record);
          offsets.put(
              new TopicPartition(NAME, record.partition()),
              new OffsetAndMetadata(record.offset() + 1));
        }
        if (!offsets.isEmpty()) {
          commitOffsets(consumer, offsets);
        }
      }
    }
  }

  /** A record may come again only if no acknowledged offset commit covers it. */
  private void deliver(ConsumerRecord<String, String> record) {
    Long earlier = delivered.put(record.value(), record.offset());
    if ((earlier != null && earlier != record.offset())
        || record.offset() < committedOffsets.getOrDefault(record.partition(), 0L)) {
      repetitions.add(
          "Record %s was repeated at offset %d.".formatted(record.value(), record.offset()));
    }
  }

  private void commitOffsets(
      KafkaConsumer<String, String> consumer, Map<TopicPartition, OffsetAndMetadata> offsets) {
    try {
      consumer.commitSync(offsets);
      offsets.forEach(
          (partition, next) -> committedOffsets.put(partition.partition(), next.offset()));
    } catch (CommitFailedException | RebalanceInProgressException | RetriableException e) {
      recoveredErrors.incrementAndGet();
    }
  }

  private Thread start(String role, DataSafety.Check client) {
    return Thread.ofPlatform()
        .daemon()
        .name(NAME + "-" + role)
        .start(() -> {
          try {
            client.run();
          } catch (Exception e) {
            fatalErrors.add(
                "The %s has ended with %s, caused by %s.".formatted(role, e, e.getCause()));
          }
        });
  }

  @Override
  public void close() {
    closed = true;
    producing.interrupt();
    consuming.ifPresent(consumer -> consumer.thread().interrupt());
  }
}
