package io.upm.link;

import io.upm.link.client.LinkTimings;
import io.upm.link.gateway.KubernetesGateway;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * The link's settings, which come from environment variables.
 *
 * @param namespace that of the Secret {@code upm-link}
 * @param healthPort 0 chooses a free one
 * @param kubeconfig the value of {@code KUBECONFIG}; empty for the service account
 */
record LinkSettings(
    String namespace,
    int healthPort,
    LinkTimings timings,
    Optional<KubernetesGateway.PlanEndpoint> plans,
    Optional<Path> kubeconfig) {
  private static final int DEFAULT_HEALTH_PORT = 8081;
  private static final int MAX_PORT = 65_535;
  private static final int MAX_HEARTBEAT_SECONDS = 20;

  /**
   * Reads the settings from environment variables.
   *
   * @throws IllegalArgumentException with a message for the user if a value is invalid
   */
  static LinkSettings from(Map<String, String> environment) {
    return new LinkSettings(
        text(environment, "UPM_NAMESPACE").orElse("upm-system"),
        integer(environment, "UPM_LINK_HEALTH_PORT", 0, MAX_PORT).orElse(DEFAULT_HEALTH_PORT),
        integer(environment, "UPM_LINK_HEARTBEAT_SECONDS", 1, MAX_HEARTBEAT_SECONDS)
            .map(seconds -> new LinkTimings(Duration.ofSeconds(seconds)))
            .orElse(LinkTimings.DEFAULT),
        text(environment, "UPM_PLAN_SERVICE")
            .flatMap(service ->
                text(environment, "UPM_PLAN_TOKEN_FILE")
                    .map(file -> new KubernetesGateway.PlanEndpoint(service, Path.of(file)))),
        text(environment, "KUBECONFIG").map(Path::of));
  }

  private static Optional<String> text(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }

  private static Optional<Integer> integer(
      Map<String, String> environment, String name, int minimum, int maximum) {
    return text(environment, name)
        .map(value -> {
          int number = value.matches("\\d{1,5}") ? Integer.parseInt(value) : -1;
          if (number < minimum || number > maximum) {
            throw new IllegalArgumentException(
                "%s: \"%s\" is not allowed. Use a whole number from %d to %d."
                    .formatted(name, value, minimum, maximum));
          }
          return number;
        });
  }
}
