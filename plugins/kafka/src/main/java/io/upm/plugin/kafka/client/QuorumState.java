package io.upm.plugin.kafka.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/**
 * The state of the metadata quorum, as its leader reports it.
 *
 * @param committed the high watermark
 * @param replicas the voters, and the observers that have fetched recently, including brokers
 */
public record QuorumState(int leader, long committed, List<QuorumReplica> replicas) {
  private static final long MAX_LAG_MS = 3000;

  /**
   * A voter or an observer.
   *
   * @param directory the directory id of its metadata log, which changes with the volume
   */
  public record QuorumReplica(int id, String directory, boolean votes, boolean caughtUp) {}

  /** Reads the state from the leader, or from a broker, which forwards the request. */
  public static QuorumState read(KafkaConnection wire) {
    DescribeQuorumResponseData response =
        wire.send(
            DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0)));
    var log = response.topics().getFirst().partitions().getFirst();
    // The leader's own last caught-up time is its current clock.
    long now =
        log.currentVoters().stream().mapToLong(ReplicaState::lastCaughtUpTimestamp).max().orElse(0);
    return new QuorumState(
        log.leaderId(),
        log.highWatermark(),
        Stream.concat(log.currentVoters().stream(), log.observers().stream())
            .map(one ->
                new QuorumReplica(
                    one.replicaId(),
                    one.replicaDirectoryId().toString(),
                    log.currentVoters().contains(one),
                    now - one.lastCaughtUpTimestamp() < MAX_LAG_MS))
            .toList());
  }

  public List<QuorumReplica> voters() {
    return replicas.stream().filter(QuorumReplica::votes).toList();
  }

  public Optional<QuorumReplica> voter(int id) {
    return voters().stream().filter(voter -> voter.id() == id).findFirst();
  }
}
