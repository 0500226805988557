package io.upm.plugin.kit;

import io.upm.spi.PluginException;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Runs file operations and turns an I/O error into a retryable failure with a one-sentence message.
 * A volume may be full or unavailable for a while.
 */
public final class FileWork {
  private FileWork() {}

  /** A file operation that returns a result. */
  public interface Answer<T> {
    T get() throws IOException;
  }

  /** A file operation without a result. */
  public interface Chore {
    void run() throws IOException;
  }

  /**
   * Runs the operation and returns its result.
   *
   * @param failure the start of the error message, such as "the data directory can't be created"
   * @throws PluginException of kind TRANSIENT instead of an {@link IOException}
   */
  public static <T> T get(String failure, Answer<T> work) {
    try {
      return work.get();
    } catch (IOException e) {
      throw failed(failure, e);
    } catch (UncheckedIOException e) {
      throw failed(failure, e.getCause() == null ? e : e.getCause());
    }
  }

  /** Like {@link #get}, for an operation without a result. */
  public static void run(String failure, Chore work) {
    get(
        failure,
        () -> {
          work.run();
          return true;
        });
  }

  /**
   * Includes the exception's class name, because many I/O exceptions have only a path as message.
   */
  private static PluginException failed(String failure, Exception cause) {
    String detail = cause.getMessage() == null ? "" : " " + cause.getMessage();
    return PluginException.retryable(
        failure + ": " + cause.getClass().getSimpleName() + detail, cause);
  }
}
