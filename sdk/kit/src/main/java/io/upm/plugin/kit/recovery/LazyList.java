package io.upm.plugin.kit.recovery;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A read-only list that computes an item each time it is read. An agent's heap can't hold the
 * definitions of thousands of tables, so they stay in a {@link SectionFile}, and each list needs
 * only a few bytes for an item.
 */
public final class LazyList<T> extends AbstractList<T> implements RandomAccess {
  private final int size;
  private final IntFunction<T> reader;

  /** A predicate that may fail, for example because it asks a server. */
  @FunctionalInterface
  public interface Condition<T, E extends Exception> {
    boolean test(T item) throws E;
  }

  LazyList(int size, IntFunction<T> reader) {
    this.size = size;
    this.reader = reader;
  }

  /** Returns a view of a list, whose size must not change. */
  public static <T> LazyList<T> of(List<T> items) {
    return new LazyList<>(items.size(), items::get);
  }

  @Override
  public T get(int index) {
    return reader.apply(Objects.checkIndex(index, size));
  }

  @Override
  public int size() {
    return size;
  }

  /** Returns a view that calls the function whenever an item is read. */
  public <R> LazyList<R> map(Function<T, R> function) {
    return new LazyList<>(size, index -> function.apply(get(index)));
  }

  /** Tests each item once, now and in order, and returns a view of those that pass. */
  public <E extends Exception> LazyList<T> filter(Condition<T, E> condition) throws E {
    IntStream.Builder passed = IntStream.builder();
    for (int index = 0; index < size; index++) {
      if (condition.test(get(index))) {
        passed.add(index);
      }
    }
    return select(passed.build().toArray());
  }

  /** Returns a view of the items at these indexes. */
  public LazyList<T> select(int[] indexes) {
    return new LazyList<>(indexes.length, index -> get(indexes[index]));
  }

  /** Returns consecutive views. The last one may be shorter. */
  public List<List<T>> batches(int length) {
    return new LazyList<>(
        Math.ceilDiv(size, length),
        batch -> subList(batch * length, Math.min(size, (batch + 1) * length)));
  }

  /** Returns a function that finds the items with a key, in their order. It keeps only hashes. */
  public <K> Function<K, Stream<T>> indexBy(Function<T, K> key) {
    long[] entries = new long[size];
    Arrays.setAll(entries, index -> firstEntry(key.apply(get(index))) + index);
    Arrays.sort(entries);
    return wanted -> {
      long first = firstEntry(wanted);
      int found = Arrays.binarySearch(entries, first);
      return IntStream.range(found < 0 ? -found - 1 : found, size)
          .takeWhile(at -> entries[at] >> Integer.SIZE == first >> Integer.SIZE)
          .mapToObj(at -> get((int) entries[at]))
          .filter(item -> key.apply(item).equals(wanted));
    };
  }

  /** An entry has a key's hash in its upper half, and an item's index in the lower one. */
  private static long firstEntry(Object key) {
    return (long) key.hashCode() << Integer.SIZE;
  }
}
