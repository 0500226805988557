package io.upm.testkit;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;

/** Checks for lost writes and second writers. They fail with a {@link DataSafetyError}. */
public final class DataSafety {
  private static final int MAX_LISTED_WRITES = 20;

  private DataSafety() {}

  /** Assertions, or a wait with a timeout. */
  @FunctionalInterface
  public interface Check {
    void run() throws Exception;
  }

  /**
   * Fails unless every acknowledged write was found.
   *
   * @param server names the server or the restored copy that was read
   */
  public static <T> void assertNoWriteLost(
      String server, Collection<? extends T> acknowledged, Collection<? extends T> found) {
    var present = new HashSet<T>(found);
    List<? extends T> missing =
        acknowledged.stream().filter(write -> !present.contains(write)).toList();
    if (!missing.isEmpty()) {
      throw new DataSafetyError(
          "%s lacks %d of %d acknowledged writes, among them %s."
              .formatted(
                  server,
                  missing.size(),
                  acknowledged.size(),
                  missing.subList(0, Math.min(MAX_LISTED_WRITES, missing.size()))));
    }
  }

  /**
   * Runs a check whose failure may mean a lost write or a second writer. Every failure becomes a
   * {@link DataSafetyError}, a timeout included: a write that never arrives is a lost write.
   *
   * @param expectation what must hold, for example "every replica has the acknowledged rows"
   */
  public static void verify(String expectation, Check check) {
    try {
      check.run();
    } catch (DataSafetyError e) {
      throw e;
    } catch (AssertionError | Exception e) {
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      throw new DataSafetyError("Expected that %s: %s".formatted(expectation, e.getMessage()), e);
    }
  }
}
