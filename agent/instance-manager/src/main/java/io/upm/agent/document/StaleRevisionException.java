package io.upm.agent.document;

/** Thrown when a request refers to an older instance document than the current one. */
public final class StaleRevisionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public StaleRevisionException(long given, long current) {
    super("revision %d is older than the current revision %d".formatted(given, current));
  }
}
