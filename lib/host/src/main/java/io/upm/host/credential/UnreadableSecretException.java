package io.upm.host.credential;

/**
 * Thrown when a Secret's value is not a password. The message says why, and never contains the
 * value.
 */
public final class UnreadableSecretException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnreadableSecretException(String message) {
    super(message);
  }
}
