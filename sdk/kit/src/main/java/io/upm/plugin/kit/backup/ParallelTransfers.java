package io.upm.plugin.kit.backup;

import io.upm.plugin.kit.Futures;
import io.upm.spi.instance.Instance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Runs transfers in parallel, and returns their results in order. It starts only a few ahead of the
 * caller, which bounds memory and disk space. Closing it cancels the others, and waits until they
 * have stopped. Not thread-safe.
 *
 * @param <T> what is transferred, such as a file's name
 * @param <R> the result of a transfer
 */
public final class ParallelTransfers<T, R> implements AutoCloseable {
  /** A transfer needs up to 20 MiB, and most of the Pod's memory belongs to the database. */
  private static final long MEMORY_PER_TRANSFER = 256L << 20;

  private static final int MAX_TRANSFERS = 8;

  private final Iterator<T> items;
  private final int parallelism;
  private final Function<T, R> transfer;
  private final Deque<Future<R>> started = new ArrayDeque<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /** Creates the transfers. Only the calling thread uses the iterator. */
  public ParallelTransfers(Iterator<T> items, int parallelism, Function<T, R> transfer) {
    this.items = items;
    this.parallelism = parallelism;
    this.transfer = transfer;
  }

  /** Returns how many files a unit transfers at a time. */
  public static int parallelismOf(Instance instance) {
    long memory = instance.limits().memoryBytes();
    return memory == 0 ? MAX_TRANSFERS : Math.clamp(memory / MEMORY_PER_TRANSFER, 2, MAX_TRANSFERS);
  }

  /** Whether a result remains. */
  public boolean hasNext() {
    return !started.isEmpty() || items.hasNext();
  }

  /**
   * Waits for the next result, or throws that transfer's exception. Call it at most once for each
   * item.
   */
  public R next() {
    startMore();
    R result = Futures.await("the data transfer", started.removeFirst());
    startMore();
    return result;
  }

  private void startMore() {
    while (started.size() < parallelism && items.hasNext()) {
      T item = items.next();
      started.add(threads.submit(() -> transfer.apply(item)));
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
    threads.close();
  }
}
