package io.upm.plugin.kafka.client;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * The position of one partition replica. Its size in bytes can't be used instead: retention and
 * compaction shrink the replicas that are up to date, but not one whose broker was down.
 *
 * @param lastEpoch the leader epoch of its last record; 0 if it has no records
 * @param endOffset the offset after its last record, committed or not
 */
public record LogPosition(long startOffset, int lastEpoch, long endOffset) {
  /**
   * The broker whose replica has the highest leader epoch, and then the highest end offset. A
   * replica whose records have all expired has no epoch, so one that ends before another starts is
   * left out first. Of equal replicas, the broker with the lowest id is chosen.
   */
  public static int mostComplete(Map<Integer, LogPosition> byBroker) {
    long expired = byBroker.values().stream().mapToLong(LogPosition::startOffset).max().orElse(0);
    Comparator<LogPosition> order =
        Comparator.comparing((LogPosition position) -> position.endOffset() >= expired)
            .thenComparingInt(LogPosition::lastEpoch)
            .thenComparingLong(LogPosition::endOffset);
    return byBroker.entrySet().stream()
        .max(
            Map.Entry.<Integer, LogPosition>comparingByValue(order)
                .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
        .orElseThrow()
        .getKey();
  }

  /** Reads the position of the connected broker's own replica, which need not be the leader. */
  public static LogPosition read(KafkaConnection wire, String topic, int partition) {
    long start = offset(wire, topic, partition, ListOffsetsRequest.EARLIEST_TIMESTAMP).offset();
    ListOffsetsPartitionResponse end =
        offset(wire, topic, partition, ListOffsetsRequest.LATEST_TIMESTAMP);
    // The response has the partition's current epoch. The last record's epoch is found by
    // bisection.
    int low = 0;
    int high = end.leaderEpoch();
    while (low < high) {
      int middle = (low + high) >>> 1;
      var probe =
          new FetchRequestData.FetchPartition()
              .setPartition(partition)
              .setFetchOffset(end.offset())
              .setLastFetchedEpoch(middle);
      if (hasRecordsOfLaterEpoch(wire, topic, probe)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return new LogPosition(start, low, end.offset());
  }

  /** A follower returns its offsets only for the debugging replica id. */
  private static ListOffsetsPartitionResponse offset(
      KafkaConnection wire, String topic, int partition, long timestamp) {
    var query =
        new ListOffsetsRequestData.ListOffsetsPartition()
            .setPartitionIndex(partition)
            .setTimestamp(timestamp);
    ListOffsetsResponseData response =
        wire.send(
            new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.DEBUGGING_REPLICA_ID)
                .setTopics(
                    List.of(
                        new ListOffsetsRequestData.ListOffsetsTopic()
                            .setName(topic)
                            .setPartitions(List.of(query)))));
    return response.topics().getFirst().partitions().getFirst();
  }

  /**
   * A broker answers a fetch at the end of its log with the offset where the given epoch ends, if
   * that is earlier. For an epoch after its last one, it answers that the offset is out of range.
   */
  private static boolean hasRecordsOfLaterEpoch(
      KafkaConnection wire, String topic, FetchRequestData.FetchPartition probe) {
    var query = new FetchRequestData.FetchTopic().setTopic(topic).setPartitions(List.of(probe));
    FetchResponseData response =
        wire.send(new FetchRequestData().setTopics(List.of(query)), Errors.OFFSET_OUT_OF_RANGE);
    long epochEnd =
        response.responses().getFirst().partitions().getFirst().divergingEpoch().endOffset();
    return epochEnd >= 0 && epochEnd < probe.fetchOffset();
  }
}
