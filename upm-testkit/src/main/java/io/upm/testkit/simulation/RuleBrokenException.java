package io.upm.testkit.simulation;

/** Ends a history because an invariant was violated. */
final class RuleBrokenException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  RuleBrokenException(String rule) {
    super(rule, null, false, false);
  }
}
