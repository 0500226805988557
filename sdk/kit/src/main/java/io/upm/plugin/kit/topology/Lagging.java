package io.upm.plugin.kit.topology;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides which servers lag too much to serve reads.
 *
 * <p>An excluded server returns once its lag is at most half the maximum, so that it doesn't flap.
 * The last server is never excluded, because stale reads are better than none.
 *
 * @param most the maximum lag in seconds
 * @param names the excluded servers
 */
public record Lagging(int most, Set<String> names) {
  /** The servers that are excluded from reads. */
  private static final NamesFact FACT = new NamesFact("lagging");

  public Lagging {
    names = Set.copyOf(names);
  }

  /**
   * @param lags the lag in seconds of each server that could serve reads
   * @param memory holds the servers that were excluded before
   */
  public static Lagging of(int most, Map<String, Long> lags, Memory memory) {
    Set<String> before = FACT.in(memory);
    var weights = new HashMap<String, Long>();
    lags.forEach((name, lag) -> weights.put(name, before.contains(name) ? 2 * lag : lag));
    Set<String> excluded =
        lags.keySet().stream()
            .filter(name -> weights.getOrDefault(name, 0L) > most)
            .collect(Collectors.toCollection(TreeSet::new));
    if (excluded.size() == lags.size()) {
      excluded.stream()
          .min(Comparator.comparing(name -> weights.getOrDefault(name, 0L)))
          .ifPresent(excluded::remove);
    }
    return new Lagging(most, excluded);
  }

  /** Persists the excluded servers if they have changed. */
  public Optional<Decision> note(Memory memory) {
    return FACT.note(
        memory,
        names,
        "no server is excluded from reads for replication lag any more",
        "these servers are excluded from reads for replication lag: ");
  }

  /** Returns the lag problem of a server, or the empty string if it has none. */
  public String problem(String name, OptionalLong lag) {
    if (names.contains(name)) {
      return ("it was more than %d seconds behind, and serves no reads until its lag is"
              + " at most %d seconds")
          .formatted(most, most / 2);
    }
    return lag.orElse(0) > most
        ? ("it is more than %d seconds behind, but serves reads because no other"
                + " server has less lag")
            .formatted(most)
        : "";
  }
}
