package io.upm.runtime.preview;

/** Ends a request for a plan with an HTTP status and a message for the user. */
final class RefusedRequestException extends Exception {
  private static final long serialVersionUID = 1L;

  static final int TOO_MANY_REQUESTS = 429;

  private final int status;

  RefusedRequestException(int status, String message) {
    super(message);
    this.status = status;
  }

  int status() {
    return status;
  }
}
