package io.upm.plugin.kafka.client;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.requests.DescribeQuorumRequest;

/**
 * The log of metadata, as its leader sees it.
 *
 * @param committed offset after the last record that a majority has
 * @param readers voters, and all that have fetched lately, brokers too
 */
public record QuorumState(int leader, long committed, List<LogReader> readers) {
  private static final long IN_STEP_MS = 3000;

  /**
   * @param directory id of its copy of the log, which is another one on another volume
   */
  public record LogReader(int id, String directory, boolean votes, boolean inStep) {}

  /** Of the leader, or of a broker, which passes the question on. */
  public static QuorumState read(KafkaWire wire) {
    DescribeQuorumResponseData answer =
        wire.ask(
            DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0)));
    var log = answer.topics().getFirst().partitions().getFirst();
    // The leader tells its own clock as the time at which it had everything.
    long now =
        log.currentVoters().stream().mapToLong(ReplicaState::lastCaughtUpTimestamp).max().orElse(0);
    return new QuorumState(
        log.leaderId(),
        log.highWatermark(),
        Stream.concat(log.currentVoters().stream(), log.observers().stream())
            .map(one ->
                new LogReader(
                    one.replicaId(),
                    one.replicaDirectoryId().toString(),
                    log.currentVoters().contains(one),
                    now - one.lastCaughtUpTimestamp() < IN_STEP_MS))
            .toList());
  }

  public List<LogReader> voters() {
    return readers.stream().filter(LogReader::votes).toList();
  }

  public Optional<LogReader> voter(int id) {
    return voters().stream().filter(voter -> voter.id() == id).findFirst();
  }
}
