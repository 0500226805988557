package io.upm.agent.hostile;

import java.util.List;

/**
 * One malformed call.
 *
 * @param number identifies the call among those of the same seed
 * @param method the method name, as in the request path
 * @param messages the raw bytes of each message
 * @param ending how the caller ends the call
 */
record HostileAttempt(int number, String method, List<byte[]> messages, Ending ending) {
  /** How a caller ends its half of a call. */
  enum Ending {
    /** The caller half-closes the call normally. */
    CLOSED,
    /** The caller cancels right after the last message. */
    DROPPED,
    /** The caller keeps the call open, and cancels it after a short wait for a response. */
    LEFT_OPEN
  }

  /** Returns the approximate size on the wire. */
  int bytes() {
    return messages.stream().mapToInt(message -> 5 + message.length).sum();
  }

  @Override
  public String toString() {
    return "%d: %s, %d messages of %s bytes, %s"
        .formatted(
            number,
            method,
            messages.size(),
            messages.stream().map(message -> message.length).toList(),
            ending);
  }
}
