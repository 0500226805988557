package io.upm.plugin.kit.metric;

import java.util.Map;

/**
 * The health warning about a long lock wait. Advisory locks don't count, because applications wait
 * for them on purpose, such as to elect a leader.
 */
public final class LockWaitAdvice {
  /** The message by its topic. It names no session, because each new message is a status write. */
  public static final Map<String, String> FINDING =
      Map.of(
          "lockWait",
          "a session has been waiting for a lock for more than a minute. Find the session that blocks it with upm top"
              + " or in the console's tab Activity, and end its transaction");

  private LockWaitAdvice() {}
}
