package io.upm.cli.support;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the admission policy's refusal of a change in a protected project. */
public final class ProtectedProjectRefusal {
  /**
   * The API server puts the names of the chart's policy and binding before the policy's message.
   */
  private static final Pattern REFUSAL =
      Pattern.compile("ValidatingAdmissionPolicy 'upm-protected-project-.*? denied request: (.+)");

  private ProtectedProjectRefusal() {}

  /** Returns the policy's own message, if that is why the request failed. */
  public static Optional<String> messageOf(KubernetesClientException failure) {
    return Optional.ofNullable(failure.getStatus())
        .map(Status::getMessage)
        .map(REFUSAL::matcher)
        .filter(Matcher::find)
        .map(refusal -> refusal.group(1));
  }
}
