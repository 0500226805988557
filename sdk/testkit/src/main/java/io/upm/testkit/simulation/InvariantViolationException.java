package io.upm.testkit.simulation;

/** Ends a history because an invariant was violated. */
final class InvariantViolationException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  InvariantViolationException(String rule) {
    super(rule, null, false, false);
  }
}
