package io.upm.plugin.kafka.it;

import io.upm.plugin.kafka.clients.KafkaClients;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A record with all that a consumer sees of it. */
record StoredRecord(
    int partition, long offset, String key, String value, String headers, long timestamp) {
  static final String COMMITTED = "read_committed";
  static final List<String> ISOLATION_LEVELS = List.of(COMMITTED, "read_uncommitted");

  /** Returns all records of a topic, in the order of their partitions and offsets. */
  static List<StoredRecord> readAll(KafkaClients clients, String topic, String isolation) {
    return clients.with("isolation.level", isolation).readRecords(topic).stream()
        .map(one ->
            new StoredRecord(
                one.partition(),
                one.offset(),
                one.key(),
                one.value(),
                Stream.of(one.headers().toArray())
                    .map(header ->
                        header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8))
                    .collect(Collectors.joining()),
                one.timestamp()))
        .sorted(
            Comparator.comparingInt(StoredRecord::partition)
                .thenComparingLong(StoredRecord::offset))
        .toList();
  }

  /** The number at the start of its value. */
  int number() {
    return Integer.parseInt(value.split(" ", 2)[0]);
  }
}
