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
public record Sentinels(Map<String, Reading<SentinelState>> readings) {
  private Collection<SentinelState> reachable() {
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
  boolean haveQuorum() {
    return where(sentinel -> sentinel.source().isPresent()).size() >= quorum();
  }

  boolean anyMonitoring() {
    return reachable().stream().anyMatch(sentinel -> sentinel.source().isPresent());
  }

  /** The highest configuration epoch. The Sentinel that has it determines the source. */
  long epoch() {
    return reachable().stream().mapToLong(SentinelState::epoch).max().orElse(0);
  }

  Optional<Address> source() {
    return reachable().stream()
        .filter(sentinel -> sentinel.source().isPresent())
        .max(Comparator.comparingLong(SentinelState::epoch))
        .flatMap(SentinelState::source);
  }

  boolean agreeOn(Address server) {
    return reachable().stream().filter(sentinel -> sentinel.monitors(server)).count() >= quorum();
  }

  /** Two concurrent failovers can leave the Sentinels in permanent disagreement. */
  boolean areFailingOver() {
    return reachable().stream().anyMatch(SentinelState::failingOver);
  }

  /** A Sentinel that monitors {@code source} and would promote {@code next}. */
  Optional<String> thatPrefers(Address next, Address source) {
    return where(sentinel -> sentinel.monitors(source) && sentinel.preferred().contains(next))
        .stream()
        .findFirst();
  }

  /** The sorted names of the nodes whose Sentinel matches the condition. */
  public List<String> where(Predicate<SentinelState> condition) {
    return readings.entrySet().stream()
        .filter(entry -> entry.getValue().value().filter(condition).isPresent())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  boolean allReachable() {
    return readings.values().stream().allMatch(Reading::known);
  }
}
