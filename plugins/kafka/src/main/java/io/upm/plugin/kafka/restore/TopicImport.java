package io.upm.plugin.kafka.restore;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.KafkaNodeState;
import io.upm.plugin.kafka.client.PartitionState;
import io.upm.plugin.kafka.client.Signal;
import io.upm.plugin.kafka.client.Signals;
import io.upm.plugin.kit.FileWork;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Creates staged topics in a running cluster. A producer can't set offsets, so each broker moves
 * its replicas into its log directories, and only then are the topics created.
 *
 * <p>One broker coordinates. It asks for the placement while all brokers are live, and asks again
 * if one may have restarted. Each step is repeatable, and its state is in the {@link Signal}s.
 */
record TopicImport(StagedImport staged, ImportPlan plan, InstantSource clock) {
  private static final Duration REQUEST_LIFETIME = Duration.ofMinutes(1);

  /** The state after a step. */
  sealed interface State {}

  /** The reason completes "waiting until". */
  record Waiting(String reason) implements State {}

  /** The notes are complete sentences. */
  record Imported(long records, List<String> notes) implements State {}

  private String id() {
    return staged.id();
  }

  private ImportedTopics topics(List<Signal> signals) {
    return new ImportedTopics(
        staged, plan, find(signals, Signal.Kind.TARGET).map(target -> target.details().getFirst()));
  }

  private Optional<Signal> find(List<Signal> signals, Signal.Kind kind) {
    return signals.stream()
        .filter(one -> one.is(kind, id()))
        .max(Comparator.comparing(Signal::time));
  }

  private Optional<Signal> answerOf(int broker, Signal request, List<Signal> signals) {
    return signals.stream()
        .filter(one ->
            one.is(Signal.Kind.PLACED, id())
                && one.names(broker)
                && one.time().equals(request.time()))
        .findFirst();
  }

  /** Runs on each broker: places its replicas, if the coordinator has asked for that. */
  void answer(KafkaConnection wire, List<Signal> signals) {
    int self = KafkaEngine.id(staged.instance());
    Optional<Signal> request = find(signals, Signal.Kind.PLACE);
    if (request.isPresent() && answerOf(self, request.get(), signals).isEmpty()) {
      ImportedTopics topics = topics(signals);
      topics.place(wire, topics.findMissing(wire));
      new Signals(wire)
          .raise(
              Signal.of(
                  Signal.Kind.PLACED,
                  id(),
                  request.get().time(),
                  self,
                  plan.fingerprint(),
                  plan.records()));
    }
  }

  /** Runs on the coordinator: takes the next step. */
  State advance(KafkaConnection wire) {
    List<Signal> signals = new Signals(wire).read();
    ImportedTopics topics = topics(signals);
    List<ImportPlan.Topic> missing = topics.findMissing(wire);
    if (!missing.isEmpty()) {
      Optional<Waiting> waiting = awaitPlacement(wire, signals);
      if (waiting.isPresent()) {
        return waiting.get();
      }
      topics.create(wire, missing);
      PartitionState.awaitMetadata(wire);
    }
    Map<TopicPartition, Long> ends = topics.readEnds(wire);
    Optional<TopicPartition> incomplete = topics.findIncomplete(ends);
    if (incomplete.isPresent()) {
      return new Waiting("all replicas of %s have opened its records".formatted(incomplete.get()));
    }
    List<String> notes = List.of();
    // Consumers may have moved on since an earlier attempt.
    if (find(signals, Signal.Kind.IMPORTED).isEmpty()) {
      topics.deleteRecordsBeforeStart(wire);
      notes = new GroupCommits(topics, ends).run(wire);
      new Signals(wire).raise(Signal.of(Signal.Kind.IMPORTED, id(), clock.instant()));
    }
    new ImportGuard(wire, id()).lift();
    return new Imported(countRecords(signals), notes);
  }

  private Optional<Waiting> awaitPlacement(KafkaConnection wire, List<Signal> signals) {
    Set<Integer> live = KafkaNodeState.liveBrokers(wire);
    Optional<Integer> offline =
        plan.brokers().stream().filter(broker -> !live.contains(broker)).findFirst();
    Optional<Signal> request =
        find(signals, Signal.Kind.PLACE)
            .filter(one ->
                offline.isEmpty() && one.time().plus(REQUEST_LIFETIME).isAfter(clock.instant()));
    if (request.isEmpty()) {
      new Signals(wire).clear(one -> one.is(Signal.Kind.PLACE, id()));
      if (offline.isPresent()) {
        return Optional.of(new Waiting("broker %d is online".formatted(offline.get())));
      }
      new Signals(wire).raise(Signal.of(Signal.Kind.PLACE, id(), clock.instant()));
      return Optional.of(new Waiting("the brokers have their partitions in place"));
    }
    for (int broker : plan.brokers()) {
      Optional<Signal> answer = answerOf(broker, request.get(), signals);
      if (answer.isEmpty()) {
        return Optional.of(new Waiting("broker %d has its partitions in place".formatted(broker)));
      }
      if (!answer.get().details().get(1).equals(plan.fingerprint())) {
        throw PluginException.user(
            "Broker %d has downloaded other records than this one, because the archive or the number of units has changed meanwhile. Start again."
                .formatted(broker));
      }
    }
    return Optional.empty();
  }

  private long countRecords(List<Signal> signals) {
    return signals.stream()
        .filter(one -> one.is(Signal.Kind.PLACED, id()))
        .map(Signal::details)
        .distinct()
        .mapToLong(details -> Long.parseLong(details.get(2)))
        .sum();
  }

  /** Removes what an import has left on this broker, and in the metadata. */
  static void discard(KafkaConnection wire, StagedImport staged) {
    new ImportGuard(wire, staged.id()).lift();
    new Signals(wire)
        .clear(one ->
            one.subject().equals(staged.id())
                && one.kind() != Signal.Kind.RESTORE_POINT
                && one.kind() != Signal.Kind.FLUSH);
    Set<String> topics = ImportedTopics.existingNames(wire);
    FileWork.run(
        "The downloaded files can't be deleted",
        () -> staged.delete(directory -> topics.contains(directory.replaceFirst("-\\d+$", ""))));
  }
}
