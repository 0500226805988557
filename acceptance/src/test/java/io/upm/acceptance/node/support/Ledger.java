package io.upm.acceptance.node.support;

import java.io.IOException;
import java.util.Set;

/** An engine-independent store for numbers that clients write and that must not be lost. */
public interface Ledger {
  /** Creates the table or its equivalent, if it doesn't exist. */
  void prepare() throws IOException;

  /**
   * Opens a connection.
   *
   * @param connectMillis the connect timeout
   * @param answerMillis the timeout for each response
   */
  Page open(int connectMillis, int answerMillis) throws IOException;

  /** One connection. It is unusable after an {@link IOException}. */
  interface Page extends AutoCloseable {
    Answer write(long number) throws IOException;

    boolean has(long number) throws IOException;

    /** Returns all stored numbers that are at least {@code first}. */
    Set<Long> from(long first) throws IOException;

    @Override
    void close();
  }

  /** The result of a write. */
  enum Answer {
    /** The write was acknowledged with the engine's full durability guarantee. */
    SAFE,
    /** The write was accepted, but may still be lost. */
    TAKEN,
    /** The server refused the write, for example because it is read-only. */
    REFUSED
  }
}
