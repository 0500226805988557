package io.upm.agent.engine;

/**
 * One run of the engine, from its start to its exit.
 *
 * @param process its process
 * @param start what was recorded when it was started
 */
public record EngineRun(ProcessIdentity process, Start start) {
  /**
   * Recorded before each start.
   *
   * @param number 1 for the first start in this container
   * @param atMillis milliseconds since the epoch
   * @param configDigest configuration that it was started with
   */
  public record Start(int number, long atMillis, String configDigest) {
    static final Start NONE = new Start(0, 0, "");

    /** Serializes this as one line. */
    String write() {
      return number + " " + atMillis + " " + configDigest;
    }

    /** Parses the result of {@link #write}. Returns {@link #NONE} for anything else. */
    static Start read(String line) {
      String[] parts = line.split(" ", -1);
      try {
        return parts.length == 3
            ? new Start(Integer.parseInt(parts[0]), Long.parseLong(parts[1]), parts[2])
            : NONE;
      } catch (NumberFormatException e) {
        return NONE;
      }
    }
  }

  public long pid() {
    return process.pid();
  }
}
