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
 * Which servers are too far behind to serve reads. Pure.
 *
 * <p>One that was taken out comes back once it is at most half as far behind as it may be, so that
 * it does not come and go with each look. The last one stays, however late it is: readers are
 * better off with old data than with none.
 *
 * @param most how many seconds a server may be behind
 * @param names those that are taken out
 */
public record Lagging(int most, Set<String> names) {
  /** Those that were taken out. */
  private static final NamesFact FACT = new NamesFact("lagging");

  public Lagging {
    names = Set.copyOf(names);
  }

  /**
   * @param lags how many seconds each server is behind that could serve reads
   * @param memory tells who was out before
   */
  public static Lagging of(int most, Map<String, Long> lags, Memory memory) {
    Set<String> before = FACT.in(memory);
    var weights = new HashMap<String, Long>();
    lags.forEach((name, lag) -> weights.put(name, before.contains(name) ? 2 * lag : lag));
    Set<String> late =
        lags.keySet().stream()
            .filter(name -> weights.getOrDefault(name, 0L) > most)
            .collect(Collectors.toCollection(TreeSet::new));
    if (late.size() == lags.size()) {
      late.stream()
          .min(Comparator.comparing(name -> weights.getOrDefault(name, 0L)))
          .ifPresent(late::remove);
    }
    return new Lagging(most, late);
  }

  /** Remembers who is out, when that has changed. */
  public Optional<Decision> note(Memory memory) {
    return FACT.note(
        memory,
        names,
        "nobody is too far behind any more to serve reads",
        "too far behind to serve reads: ");
  }

  /** What is to be said of a server; empty when all is well. */
  public String problem(String name, OptionalLong lag) {
    if (names.contains(name)) {
      return "it was more than %d seconds behind, and serves no reads until it is at most %d"
          .formatted(most, most / 2);
    }
    return lag.orElse(0) > most
        ? "it is more than %d seconds behind, and serves reads as nobody else does better"
            .formatted(most)
        : "";
  }
}
