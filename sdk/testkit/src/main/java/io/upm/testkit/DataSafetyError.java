package io.upm.testkit;

import org.jspecify.annotations.Nullable;

/**
 * A test found that an acknowledged write is missing, or that two servers accepted writes at the
 * same time. Such faults are usually races, so a second run that passes proves nothing. Test
 * runners recognise this type and never retry the test.
 *
 * @see DataSafety
 */
public final class DataSafetyError extends AssertionError {
  private static final long serialVersionUID = 1;

  /** Creates the error with a message that names the missing writes or the two writers. */
  public DataSafetyError(String message) {
    this(message, null);
  }

  /** Creates the error for a check that failed with {@code cause}. */
  public DataSafetyError(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
