package io.upm.plugin.kit.recovery;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Orders tables so that a row can be put back after the rows that it refers to. */
public final class ReferencedFirst {
  private record Visit<T>(T table, Iterator<T> referenced) {}

  private ReferencedFirst() {}

  /**
   * Returns the map's keys in their order, except that each follows those that it refers to. A
   * cycle is cut where it closes. A long chain of references needs no stack.
   */
  public static <T> List<T> order(Map<T, List<T>> references) {
    var ordered = new ArrayList<T>();
    var seen = new HashSet<T>();
    var path = new ArrayDeque<Visit<T>>();
    Iterator<T> roots = references.keySet().iterator();
    while (roots.hasNext() || !path.isEmpty()) {
      Iterator<T> candidates = path.isEmpty() ? roots : path.getFirst().referenced();
      if (candidates.hasNext()) {
        T table = candidates.next();
        List<T> referenced = references.get(table);
        if (referenced != null && seen.add(table)) {
          path.push(new Visit<>(table, referenced.iterator()));
        }
      } else {
        ordered.add(path.pop().table());
      }
    }
    return ordered;
  }
}
