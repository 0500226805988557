package io.upm.plugin.kit.topology;

import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Decision.Remember;
import io.upm.spi.topology.Memory;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A persisted set of server names, stored as a sorted, comma-separated list.
 *
 * @param key the key in {@link Memory#facts()}
 */
public record NamesFact(String key) {
  /** Splits a comma-separated list and keeps its order. An empty text gives an empty list. */
  public static List<String> split(String text) {
    return Arrays.stream(text.split(",", -1)).filter(name -> !name.isEmpty()).toList();
  }

  /** Returns the persisted names as a new, mutable set. */
  public SortedSet<String> in(Memory memory) {
    return new TreeSet<>(split(memory.fact(key).orElse("")));
  }

  /** Returns the memory with exactly these names, or without the fact if there are none. */
  public Memory into(Memory memory, Collection<String> names) {
    return names.isEmpty() ? memory.without(key) : memory.with(key, join(names));
  }

  /**
   * Returns a decision that persists the names, or empty if they are unchanged.
   *
   * @param none the reason if there are no names
   * @param some the reason otherwise; the names are appended to it
   */
  public Optional<Decision> note(Memory memory, Set<String> names, String none, String some) {
    return names.equals(in(memory))
        ? Optional.empty()
        : Optional.of(
            new Remember(into(memory, names), names.isEmpty() ? none : some + join(names)));
  }

  private static String join(Collection<String> names) {
    return String.join(",", new TreeSet<>(names));
  }
}
