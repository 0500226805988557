package io.upm.plugin.redis.replication;

import io.upm.plugin.kit.topology.WriteQuorum;
import io.upm.spi.topology.Reading;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The states of all Sentinels, by node name. */
record Sentinels(Map<String, Reading<SentinelState>> readings) {
  private Collection<SentinelState> known() {
    return readings.values().stream().flatMap(reading -> reading.value().stream()).toList();
  }

  /** The number of Sentinels that must agree that the source is down: a majority. */
  int quorum() {
    return WriteQuorum.majority(readings.size());
  }

  /**
   * Counts only configured Sentinels, because one that is configured after the source failed would
   * discover no replicas.
   */
  boolean canDecide() {
    return where(one -> one.source().isPresent()).size() >= quorum();
  }

  boolean watch() {
    return known().stream().anyMatch(one -> one.source().isPresent());
  }

  /** The highest configuration epoch. The Sentinel that has it determines the source. */
  long epoch() {
    return known().stream().mapToLong(SentinelState::epoch).max().orElse(0);
  }

  Optional<Address> source() {
    return known().stream()
        .filter(one -> one.source().isPresent())
        .max(Comparator.comparingLong(SentinelState::epoch))
        .flatMap(SentinelState::source);
  }

  boolean agreeOn(Address server) {
    return known().stream().filter(one -> one.names(server)).count() >= quorum();
  }

  /** Two concurrent failovers can leave the Sentinels in permanent disagreement. */
  boolean areFailingOver() {
    return known().stream().anyMatch(SentinelState::failingOver);
  }

  /** A Sentinel that monitors {@code source} and would promote {@code next}. */
  Optional<String> thatPrefers(Address next, Address source) {
    return where(one -> one.names(source) && one.preferred().contains(next)).stream().findFirst();
  }

  /** The sorted names of the nodes whose Sentinel matches the condition. */
  List<String> where(Predicate<SentinelState> condition) {
    return readings.entrySet().stream()
        .filter(entry -> entry.getValue().value().filter(condition).isPresent())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  boolean allKnown() {
    return readings.values().stream().allMatch(Reading::known);
  }
}
