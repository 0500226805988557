package io.upm.cli.selftest;

import io.fabric8.kubernetes.client.KubernetesClientException;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.util.Objects;

/** Fails a step of the self-test. */
final class StepFailure extends CliException {
  private static final long serialVersionUID = 1L;

  StepFailure(String message) {
    super(ExitCodes.FAILURE, message);
  }

  /** Returns the message for anything that a step throws. */
  static String describe(Throwable failure) {
    if (failure instanceof KubernetesClientException e && e.getStatus() != null) {
      return "The cluster rejected a request: " + e.getStatus().getMessage();
    }
    return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
  }
}
