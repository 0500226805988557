package io.upm.agent.store;

import io.upm.spi.PluginException;
import io.upm.spi.store.ObjectStore;
import io.upm.spi.store.StoreLocation;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the mover, the program that transfers data between local programs and object stores. One
 * child process runs all tasks, and keeps its connections between them. It starts with the first
 * task, and ends when it is idle or the agent exits.
 */
public final class Mover {
  private final Path program;
  private @Nullable MoverProcess process;

  public Mover(Path program) {
    this.program = program;
  }

  /** Returns an object store that is accessed through the mover. */
  public ObjectStore at(StoreLocation location) {
    return at(location, "");
  }

  /**
   * Returns an object store with {@linkplain BackupStoreSettings further settings}, which may be
   * empty.
   */
  public MoverStore at(StoreLocation location, String options) {
    return new MoverStore(this, location, options);
  }

  /**
   * Runs a task.
   *
   * @throws PluginException if it fails or the thread is interrupted; the transfer has stopped then
   */
  MoverReport run(MoverTask task, LongConsumer progress) {
    return reserveTask().run(task, progress);
  }

  private synchronized MoverProcess.Task reserveTask() {
    Optional<MoverProcess.Task> reserved =
        Optional.ofNullable(process).flatMap(MoverProcess::reserveTask);
    if (reserved.isPresent()) {
      return reserved.get();
    }
    process = MoverProcess.start(program);
    return process
        .reserveTask()
        .orElseThrow(() -> PluginException.retryable("the mover failed: it exited at once", null));
  }
}
